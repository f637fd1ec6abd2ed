//! The declarations of `ways.rs`.
#![no_std]
#![deny(warnings, missing_docs, clippy::pedantic)]

/// Each move but `free` differs from its command in one way.
pub mod door {
    selvedge::lifecycle! {
        context doors {
            entity Door {
                key id: Int;
                force: u8;
                states initial A, B, C, D, E, F, final G;
                move free: A -> B;
                move guarded: B -> C;
                move writing: C -> D;
                move emitting: D -> E;
                move counted: E -> F;
                move delivered: F -> G;
            }
            event Pulled { id: Int }
            error No {}
            command Hang(id: Int, force: u8) on Door[id] { ok when absent && input.force > 0 => create, set { force }; no otherwise => reject No; }
            command Push(id: Int) on Door[id] {
                a when in A => move free;
                b when in B && self.force > 1 => move guarded;
                c when in C => move writing, set { force = 0 };
                no otherwise => reject No;
            }
            command Pull(id: Int) on Door[id] { ok when in D => move emitting, emit Pulled; no otherwise => reject No; }
            command Lock(id: Int) on Door[id] { ok when in E && count(door in Door) == 1 => move counted; no otherwise => reject No; }
            command Wall(id: Int) on Door[id] from Pulled { ok when in F => move delivered; no otherwise => reject No; }
            command Scrap(id: Int) on Door[id] { ok when in G => delete; stays when in F => keep; no otherwise => reject No; }
        }
    }
}

/// A machine.
pub mod lamp {
    selvedge::lifecycle! {
        machine Lamp {
            type Power = f64;
            type Host = core::net::SocketAddr like "127.0.0.1:#####";
            host: Host;
            power: Power?;
            states initial Off, Dim, final Bright;
            light(power, by: Host): Off -> Dim when input.by == self.host;
            light(power, by: Host): Dim -> Bright;
        }
    }
}
