// The expansion of the commands of two_phase.life by `selvedge::lifecycle!`. Refreshed by `SELVEDGE_BLESS=1 cargo test -p selvedge-macros`.

impl TwoPhaseStore {
    #[allow(unused_variables)]
    #[inline]
    #[allow(clippy::needless_pass_by_value)]
    fn execute_enlist(
        &mut self,
        input: Enlist,
        totals: &[::core::option::Option<::core::primitive::i64>],
    ) -> Reply {
        let ::core::option::Option::Some(row) = self
            .rows_participant
            .get(&input.participant) else {
            return {
                if ::core::primitive::i128::from(
                    ::selvedge::__private::total(
                        totals,
                        0usize,
                        || ::selvedge::__private::count(&self.rows_transaction, |_| true),
                    ),
                ) != 0i128
                {
                    Reply::rejected(
                        Outcome::EnlistTooLate,
                        Error::TooLate(TooLate {
                            participant: input.participant,
                        }),
                    )
                } else {
                    let key_new = ::core::clone::Clone::clone(&input.participant);
                    let new_sent = false;
                    let new_acknowledged = false;
                    self.rows_participant
                        .insert(
                            ::selvedge::__private::Box::new(ParticipantRow {
                                participant: key_new,
                                sent: new_sent,
                                acknowledged: new_acknowledged,
                                state: ParticipantState::Working,
                            }),
                        );
                    Reply::accepted(
                        Outcome::EnlistEnlisted,
                        ::core::option::Option::None,
                    )
                }
            };
        };
        match row.state {
            ParticipantState::Working
            | ParticipantState::Prepared
            | ParticipantState::Applied
            | ParticipantState::RolledBack => {
                if ::core::primitive::i128::from(
                    ::selvedge::__private::total(
                        totals,
                        0usize,
                        || ::selvedge::__private::count(&self.rows_transaction, |_| true),
                    ),
                ) != 0i128
                {
                    Reply::rejected(
                        Outcome::EnlistTooLate,
                        Error::TooLate(TooLate {
                            participant: input.participant,
                        }),
                    )
                } else {
                    Reply::accepted(Outcome::EnlistStays, ::core::option::Option::None)
                }
            }
        }
    }
    #[allow(unused_variables)]
    #[inline]
    #[allow(clippy::needless_pass_by_value)]
    fn execute_begin(
        &mut self,
        input: Begin,
        totals: &[::core::option::Option<::core::primitive::i64>],
    ) -> Reply {
        let ::core::option::Option::Some(row) = self
            .rows_transaction
            .get(&input.transaction) else {
            return {
                if ::core::primitive::i128::from(
                    ::selvedge::__private::total(
                        totals,
                        0usize,
                        || ::selvedge::__private::count(&self.rows_participant, |_| true),
                    ),
                ) == ::core::primitive::i128::from(input.participants)
                {
                    let key_new = ::core::clone::Clone::clone(&input.transaction);
                    self.rows_transaction
                        .insert(
                            ::selvedge::__private::Box::new(TransactionRow {
                                transaction: key_new,
                                state: TransactionState::Open,
                            }),
                        );
                    Reply::accepted(Outcome::BeginBegun, ::core::option::Option::None)
                } else {
                    Reply::rejected(
                        Outcome::BeginTooFew,
                        Error::NotAllEnlisted(NotAllEnlisted {
                            transaction: input.transaction,
                        }),
                    )
                }
            };
        };
        match row.state {
            TransactionState::Open
            | TransactionState::Committed
            | TransactionState::Aborted => {
                Reply::accepted(Outcome::BeginStays, ::core::option::Option::None)
            }
        }
    }
    #[allow(unused_variables)]
    #[inline]
    #[allow(clippy::needless_pass_by_value)]
    fn execute_prepare(
        &mut self,
        input: Prepare,
        totals: &[::core::option::Option<::core::primitive::i64>],
    ) -> Reply {
        let ::core::option::Option::Some(row) = self
            .rows_participant
            .get(&input.participant) else {
            return {
                Reply::rejected(
                    Outcome::PrepareUnknown,
                    Error::NoParticipant(NoParticipant {
                        participant: input.participant,
                    }),
                )
            };
        };
        match row.state {
            ParticipantState::Working => {
                if !(::selvedge::__private::total(
                    totals,
                    0usize,
                    || ::core::primitive::i64::from(
                        ::selvedge::__private::some(&self.rows_transaction, |_| true),
                    ),
                ) == 1i64)
                {
                    Reply::rejected(
                        Outcome::PrepareNotBegun,
                        Error::NotBegun(NotBegun {
                            participant: input.participant,
                        }),
                    )
                } else {
                    let new_sent = true;
                    {
                        let changed = ::selvedge::__private::present(
                            self.rows_participant.get_mut(&input.participant),
                        );
                        changed.sent = new_sent;
                        changed.state = ParticipantState::Prepared;
                    }
                    Reply::accepted(
                        Outcome::PreparePrepared,
                        ::core::option::Option::None,
                    )
                }
            }
            ParticipantState::Prepared
            | ParticipantState::Applied
            | ParticipantState::RolledBack => {
                if !(::selvedge::__private::total(
                    totals,
                    0usize,
                    || ::core::primitive::i64::from(
                        ::selvedge::__private::some(&self.rows_transaction, |_| true),
                    ),
                ) == 1i64)
                {
                    Reply::rejected(
                        Outcome::PrepareNotBegun,
                        Error::NotBegun(NotBegun {
                            participant: input.participant,
                        }),
                    )
                } else {
                    Reply::accepted(Outcome::PrepareStays, ::core::option::Option::None)
                }
            }
        }
    }
    #[allow(unused_variables)]
    #[inline]
    #[allow(clippy::needless_pass_by_value)]
    fn execute_give_up(
        &mut self,
        input: GiveUp,
        totals: &[::core::option::Option<::core::primitive::i64>],
    ) -> Reply {
        let ::core::option::Option::Some(row) = self
            .rows_participant
            .get(&input.participant) else {
            return {
                Reply::rejected(
                    Outcome::GiveUpUnknown,
                    Error::NoParticipant(NoParticipant {
                        participant: input.participant,
                    }),
                )
            };
        };
        match row.state {
            ParticipantState::Working => {
                if !(::selvedge::__private::total(
                    totals,
                    0usize,
                    || ::core::primitive::i64::from(
                        ::selvedge::__private::some(&self.rows_transaction, |_| true),
                    ),
                ) == 1i64)
                {
                    Reply::rejected(
                        Outcome::GiveUpNotBegun,
                        Error::NotBegun(NotBegun {
                            participant: input.participant,
                        }),
                    )
                } else {
                    {
                        let changed = ::selvedge::__private::present(
                            self.rows_participant.get_mut(&input.participant),
                        );
                        changed.state = ParticipantState::RolledBack;
                    }
                    Reply::accepted(Outcome::GiveUpGaveUp, ::core::option::Option::None)
                }
            }
            ParticipantState::Prepared
            | ParticipantState::Applied
            | ParticipantState::RolledBack => {
                if !(::selvedge::__private::total(
                    totals,
                    0usize,
                    || ::core::primitive::i64::from(
                        ::selvedge::__private::some(&self.rows_transaction, |_| true),
                    ),
                ) == 1i64)
                {
                    Reply::rejected(
                        Outcome::GiveUpNotBegun,
                        Error::NotBegun(NotBegun {
                            participant: input.participant,
                        }),
                    )
                } else {
                    Reply::accepted(Outcome::GiveUpStays, ::core::option::Option::None)
                }
            }
        }
    }
    #[inline]
    #[allow(clippy::needless_pass_by_value)]
    fn execute_acknowledge(&mut self, input: Acknowledge) -> Reply {
        let ::core::option::Option::Some(row) = self
            .rows_participant
            .get(&input.participant) else {
            return {
                Reply::rejected(
                    Outcome::AcknowledgeUnknown,
                    Error::NoParticipant(NoParticipant {
                        participant: input.participant,
                    }),
                )
            };
        };
        match row.state {
            ParticipantState::Working
            | ParticipantState::Applied
            | ParticipantState::RolledBack => {
                Reply::accepted(Outcome::AcknowledgeStays, ::core::option::Option::None)
            }
            ParticipantState::Prepared => {
                if self
                    .rows_transaction
                    .get(&input.transaction)
                    .is_some_and(|inner| {
                        ::core::matches!(inner.state, TransactionState::Open)
                    })
                {
                    let new_acknowledged = true;
                    {
                        let changed = ::selvedge::__private::present(
                            self.rows_participant.get_mut(&input.participant),
                        );
                        changed.acknowledged = new_acknowledged;
                        changed.state = ParticipantState::Prepared;
                    }
                    Reply::accepted(
                        Outcome::AcknowledgeAcknowledged,
                        ::core::option::Option::None,
                    )
                } else {
                    Reply::accepted(
                        Outcome::AcknowledgeStays,
                        ::core::option::Option::None,
                    )
                }
            }
        }
    }
    #[allow(unused_variables)]
    #[inline]
    #[allow(clippy::needless_pass_by_value)]
    fn execute_commit(
        &mut self,
        input: Commit,
        totals: &[::core::option::Option<::core::primitive::i64>],
    ) -> Reply {
        let ::core::option::Option::Some(row) = self
            .rows_transaction
            .get(&input.transaction) else {
            return {
                Reply::rejected(
                    Outcome::CommitUnknown,
                    Error::NoTransaction(NoTransaction {
                        transaction: input.transaction,
                    }),
                )
            };
        };
        match row.state {
            TransactionState::Open => {
                if ::selvedge::__private::total(
                    totals,
                    0usize,
                    || ::core::primitive::i64::from(
                        !::selvedge::__private::every(
                            &self.rows_participant,
                            |row0| row0.acknowledged,
                        ),
                    ),
                ) == 0i64
                {
                    {
                        let changed = ::selvedge::__private::present(
                            self.rows_transaction.get_mut(&input.transaction),
                        );
                        changed.state = TransactionState::Committed;
                    }
                    Reply::accepted(
                        Outcome::CommitCommitted,
                        ::core::option::Option::None,
                    )
                } else {
                    Reply::accepted(Outcome::CommitStays, ::core::option::Option::None)
                }
            }
            TransactionState::Committed | TransactionState::Aborted => {
                Reply::accepted(Outcome::CommitStays, ::core::option::Option::None)
            }
        }
    }
    #[inline]
    #[allow(clippy::needless_pass_by_value)]
    fn execute_abort(&mut self, input: Abort) -> Reply {
        let ::core::option::Option::Some(row) = self
            .rows_transaction
            .get_mut(&input.transaction) else {
            return Reply::rejected(
                Outcome::AbortUnknown,
                Error::NoTransaction(input.answer_unknown()),
            );
        };
        Self::__execute_abort(row, input)
    }
    #[inline]
    #[allow(clippy::needless_pass_by_value)]
    fn execute_learn(&mut self, input: Learn) -> Reply {
        let ::core::option::Option::Some(row) = self
            .rows_participant
            .get(&input.participant) else {
            return {
                Reply::rejected(
                    Outcome::LearnUnknown,
                    Error::NoParticipant(NoParticipant {
                        participant: input.participant,
                    }),
                )
            };
        };
        match row.state {
            ParticipantState::Working => {
                if self
                    .rows_transaction
                    .get(&input.transaction)
                    .is_some_and(|inner| {
                        ::core::matches!(inner.state, TransactionState::Aborted)
                    })
                {
                    {
                        let changed = ::selvedge::__private::present(
                            self.rows_participant.get_mut(&input.participant),
                        );
                        changed.state = ParticipantState::RolledBack;
                    }
                    Reply::accepted(
                        Outcome::LearnRolledBack,
                        ::core::option::Option::None,
                    )
                } else {
                    Reply::accepted(Outcome::LearnStays, ::core::option::Option::None)
                }
            }
            ParticipantState::Prepared => {
                if self
                    .rows_transaction
                    .get(&input.transaction)
                    .is_some_and(|inner| {
                        ::core::matches!(inner.state, TransactionState::Committed)
                    })
                {
                    {
                        let changed = ::selvedge::__private::present(
                            self.rows_participant.get_mut(&input.participant),
                        );
                        changed.state = ParticipantState::Applied;
                    }
                    Reply::accepted(Outcome::LearnApplied, ::core::option::Option::None)
                } else if self
                    .rows_transaction
                    .get(&input.transaction)
                    .is_some_and(|inner| {
                        ::core::matches!(inner.state, TransactionState::Aborted)
                    })
                {
                    {
                        let changed = ::selvedge::__private::present(
                            self.rows_participant.get_mut(&input.participant),
                        );
                        changed.state = ParticipantState::RolledBack;
                    }
                    Reply::accepted(
                        Outcome::LearnRolledBack,
                        ::core::option::Option::None,
                    )
                } else {
                    Reply::accepted(Outcome::LearnStays, ::core::option::Option::None)
                }
            }
            ParticipantState::Applied | ParticipantState::RolledBack => {
                Reply::accepted(Outcome::LearnStays, ::core::option::Option::None)
            }
        }
    }
}
