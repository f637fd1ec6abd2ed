// The expansion of the commands of hall.life by `selvedge::lifecycle!`. Refreshed by `SELVEDGE_BLESS=1 cargo test -p selvedge-macros`.

impl HallStore {
    #[inline]
    #[allow(clippy::needless_pass_by_value)]
    fn execute_lay(&mut self, input: Lay) -> Reply {
        let ::core::option::Option::Some(row) = self.rows_table.get_mut(&input.table)
        else {
            return match table::absent::lay(input) {
                ::core::result::Result::Ok(outcome) => {
                    match outcome {
                        table::absent::LayOutcome::Laid {
                            table: created,
                            event,
                            ..
                        } => {
                            self.rows_table.insert(created.row);
                            Reply::accepted(
                                Outcome::LayLaid,
                                ::core::option::Option::Some(Event::Laid(event)),
                            )
                        }
                    }
                }
                ::core::result::Result::Err(error) => {
                    Reply::rejected(Outcome::LayOccupied, Error::Occupied(error))
                }
            };
        };
        Self::__execute_lay(row, input)
    }
    #[inline]
    #[allow(clippy::needless_pass_by_value)]
    fn execute_come(&mut self, input: Come) -> Reply {
        let ::core::option::Option::Some(row) = self.rows_guest.get(&input.guest) else {
            return {
                if !self.rows_table.contains_key(&input.table) {
                    Reply::rejected(
                        Outcome::ComeUnknown,
                        Error::NoTable(NoTable { table: input.table }),
                    )
                } else if self
                    .rows_table
                    .get(&input.table)
                    .is_some_and(|inner| {
                        ::core::matches!(inner.state, TableState::Closed)
                    })
                    || (self
                        .rows_table
                        .get(&input.table)
                        .and_then(|inner| inner.wish.as_ref())
                        .is_some() && input.wish.is_some()
                        && self
                            .rows_table
                            .get(&input.table)
                            .and_then(|inner| inner.wish.as_ref())
                            .is_some_and(|left| {
                                input.wish.as_ref().is_some_and(|right| *left != *right)
                            }))
                {
                    Reply::rejected(
                        Outcome::ComeOccupied,
                        Error::Occupied(Occupied { table: input.table }),
                    )
                } else {
                    let event = Came {
                        guest: input.guest,
                        table: input.table,
                        party: input.party,
                        wish: input.wish,
                    };
                    let key_new = ::core::clone::Clone::clone(&input.guest);
                    let new_table = input.table;
                    let new_party = input.party;
                    let new_wish = input.wish;
                    self.rows_guest
                        .insert(
                            ::selvedge::__private::Box::new(GuestRow {
                                guest: key_new,
                                table: new_table,
                                party: new_party,
                                wish: new_wish,
                                state: GuestState::Waiting,
                            }),
                        );
                    Reply::accepted(
                        Outcome::ComeCame,
                        ::core::option::Option::Some(Event::Came(event)),
                    )
                }
            };
        };
        match row.state {
            GuestState::Waiting | GuestState::Seated | GuestState::Gone => {
                Reply::accepted(Outcome::ComeKept, ::core::option::Option::None)
            }
        }
    }
    #[allow(unused_variables)]
    #[inline]
    #[allow(clippy::needless_pass_by_value)]
    fn execute_sit(
        &mut self,
        input: Sit,
        totals: &[::core::option::Option<::core::primitive::i64>],
    ) -> Reply {
        let ::core::option::Option::Some(row) = self.rows_guest.get(&input.guest) else {
            return {
                Reply::rejected(
                    Outcome::SitUnknown,
                    Error::NoGuest(NoGuest { guest: input.guest }),
                )
            };
        };
        match row.state {
            GuestState::Waiting => {
                if ::core::primitive::i128::from(
                    ::selvedge::__private::total(
                        totals,
                        0usize,
                        || ::selvedge::__private::sum(
                            &self.rows_guest,
                            |row0| {
                                ::core::matches!(row0.state, GuestState::Seated)
                                    && row0.table == row.table
                            },
                            |row0| row0.party.0,
                        ),
                    ),
                ) > 1i128
                    || (row.wish.is_some()
                        && row.wish.as_ref().is_some_and(|left| *left == Wish::Quiet)
                        && !(::selvedge::__private::unique(
                            &self.rows_guest,
                            |row0| {
                                ::core::matches!(row0.state, GuestState::Seated)
                                    || row0.guest == row.guest
                            },
                            |row0| &row0.table,
                        )))
                    || ::core::primitive::i128::from(
                        ::selvedge::__private::total(
                            totals,
                            1usize,
                            || ::selvedge::__private::count(
                                &self.rows_guest,
                                |row0| {
                                    ::core::matches!(row0.state, GuestState::Waiting)
                                        && row0.guest != row.guest
                                },
                            ),
                        ),
                    ) > 1i128
                {
                    Reply::rejected(
                        Outcome::SitOccupied,
                        Error::Occupied(Occupied { table: row.table }),
                    )
                } else {
                    let event = SatDown { guest: input.guest };
                    {
                        let changed = ::selvedge::__private::present(
                            self.rows_guest.get_mut(&input.guest),
                        );
                        changed.state = GuestState::Seated;
                    }
                    Reply::accepted(
                        Outcome::SitSat,
                        ::core::option::Option::Some(Event::SatDown(event)),
                    )
                }
            }
            GuestState::Seated | GuestState::Gone => {
                Reply::accepted(Outcome::SitKept, ::core::option::Option::None)
            }
        }
    }
    #[inline]
    #[allow(clippy::needless_pass_by_value)]
    fn execute_leave(&mut self, input: Leave) -> Reply {
        let ::core::option::Option::Some(row) = self.rows_guest.get_mut(&input.guest)
        else {
            return Reply::rejected(
                Outcome::LeaveUnknown,
                Error::NoGuest(input.answer_unknown()),
            );
        };
        Self::__execute_leave(row, input)
    }
    #[allow(unused_variables)]
    #[inline]
    #[allow(clippy::needless_pass_by_value)]
    fn execute_clear(
        &mut self,
        input: Clear,
        totals: &[::core::option::Option<::core::primitive::i64>],
    ) -> Reply {
        let ::core::option::Option::Some(row) = self.rows_table.get(&input.table) else {
            return {
                Reply::rejected(
                    Outcome::ClearUnknown,
                    Error::NoTable(NoTable { table: input.table }),
                )
            };
        };
        match row.state {
            TableState::Open => {
                if ::selvedge::__private::total(
                    totals,
                    0usize,
                    || ::core::primitive::i64::from(
                        ::selvedge::__private::some(
                            &self.rows_guest,
                            |row0| {
                                row0.table == row.table
                                    && ::core::matches!(
                                        row0.state, GuestState::Waiting | GuestState::Seated
                                    )
                            },
                        ),
                    ),
                ) == 1i64
                {
                    Reply::rejected(
                        Outcome::ClearOccupied,
                        Error::Occupied(Occupied { table: input.table }),
                    )
                } else {
                    let event = Shut { table: input.table };
                    {
                        let changed = ::selvedge::__private::present(
                            self.rows_table.get_mut(&input.table),
                        );
                        changed.state = TableState::Closed;
                    }
                    Reply::accepted(
                        Outcome::ClearClosed,
                        ::core::option::Option::Some(Event::Shut(event)),
                    )
                }
            }
            TableState::Closed => {
                if ::selvedge::__private::total(
                    totals,
                    0usize,
                    || ::core::primitive::i64::from(
                        ::selvedge::__private::some(
                            &self.rows_guest,
                            |row0| {
                                row0.table == row.table
                                    && ::core::matches!(
                                        row0.state, GuestState::Waiting | GuestState::Seated
                                    )
                            },
                        ),
                    ),
                ) == 1i64
                {
                    Reply::rejected(
                        Outcome::ClearOccupied,
                        Error::Occupied(Occupied { table: input.table }),
                    )
                } else if row.wish.is_some()
                    && ::selvedge::__private::total(
                        totals,
                        1usize,
                        || ::core::primitive::i64::from(
                            !::selvedge::__private::every(
                                &self.rows_guest,
                                |row0| {
                                    row0.table != row.table
                                        || (row0.wish.is_some()
                                            && row0
                                                .wish
                                                .as_ref()
                                                .is_some_and(|left| {
                                                    row.wish.as_ref().is_some_and(|right| *left == *right)
                                                }))
                                },
                            ),
                        ),
                    ) == 0i64
                {
                    Reply::accepted(Outcome::ClearKept, ::core::option::Option::None)
                } else {
                    let event = Cleared { table: input.table };
                    self.rows_table.remove(&input.table);
                    Reply::accepted(
                        Outcome::ClearCleared,
                        ::core::option::Option::Some(Event::Cleared(event)),
                    )
                }
            }
        }
    }
}
