-- See voting/election/second_step.py.

alter table accounts
    add column second_step_at bigint,
    add column recovery_codes_at bigint,
    add column used_recovery_codes bigint;

create index ledger_entry_second_steps on ledger_entry (index)
    where kind in ('SecondStepEnabled', 'RecoveryCodesRenewed', 'RecoveryCodeUsed', 'SecondStepDisabled');
