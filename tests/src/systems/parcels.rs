//! The declaration of `docs/reference/generated-api.md`.

selvedge::lifecycle! {
    context shop.parcels {
        newtype ParcelId(String);
        newtype Grams(Int in 1..=30_000);

        entity Parcel {
            key id: ParcelId;
            weight: Grams;
            courier: String?;
            states initial Packed, Shipped, final Delivered;
            move ship: Packed -> Shipped;
            move deliver: Shipped -> Delivered;
        }

        event ParcelPacked { id: ParcelId, weight: Grams }
        event ParcelShipped { id: ParcelId, courier: String }
        event ParcelDelivered { id: ParcelId }
        event ParcelDiscarded { id: ParcelId }
        error UnknownParcel { id: ParcelId }
        error WrongState { id: ParcelId }
        error WrongCourier { id: ParcelId, courier: String }

        command Pack(id: ParcelId, weight: Grams) on Parcel[id] {
            packed         when absent => create, set { weight }, emit ParcelPacked;
            already_packed otherwise   => keep;
        }
        command Ship(id: ParcelId, courier: String) on Parcel[id] {
            unknown     when absent    => reject UnknownParcel;
            shipped     when in Packed => move ship, set { courier }, emit ParcelShipped;
            wrong_state otherwise      => reject WrongState;
        }
        command Deliver(id: ParcelId, courier: String) on Parcel[id] {
            unknown       when absent      => reject UnknownParcel;
            wrong_state   when !in Shipped => reject WrongState;
            delivered     when self.courier is some && self.courier == input.courier => move deliver, emit ParcelDelivered;
            wrong_courier otherwise        => reject WrongCourier;
        }
        command Discard(id: ParcelId) on Parcel[id] {
            unknown     when absent     => reject UnknownParcel;
            wrong_state when in Shipped => reject WrongState;
            discarded   otherwise       => delete, emit ParcelDiscarded;
        }

        view Parcels of Parcel { rows all; order none; fresh read_your_writes; show all; }
        view Underway of Parcel { rows when in Shipped; order none; fresh read_your_writes; show { id, courier }; }
    }
}
