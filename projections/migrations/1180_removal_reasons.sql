-- See voting/election/removal_reasons.py.

create table removal_reasons (
    election bytea not null,
    voter    bytea not null,
    at       bigint not null,
    primary key (election, voter)
);

drop index ledger_entry_about_members;
create index ledger_entry_about_members on ledger_entry (index) where kind in (
    'ExclusionChanged', 'HolderInstructed', 'ProxyDirected', 'ContestsDirected', 'HolderAgreed', 'RemovalExplained');
