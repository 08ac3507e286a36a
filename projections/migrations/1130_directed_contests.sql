-- See voting/election/instructions.py.

alter table proxies add column contests_at bigint;

drop index ledger_entry_about_members;
create index ledger_entry_about_members on ledger_entry (index)
    where kind in ('ExclusionChanged', 'HolderInstructed', 'ProxyDirected', 'ContestsDirected', 'HolderAgreed');
