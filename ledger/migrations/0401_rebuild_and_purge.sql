-- Tables from which entries have deleted rows, and the newest such entry. Up to entry `purged_at`, those rows are also
-- gone from the database's files (ledger/store/purge.py).
create table ledger_cleared (
    name       text primary key,
    cleared_at bigint,
    purged_at  bigint not null default 0
);

-- Earlier versions deleted from these without saying when. A node fills that in when it starts.
insert into ledger_cleared (name) select unnest(array[
    'ledger_private', 'accounts', 'roll_tags', 'trustee_tags', 'waiting_erasures', 'mail', 'casts', 'withdrawals',
    'open_votes', 'trustees', 'enrolled_keys', 'epochs', 'board', 'spent', 'mix_authors', 'mix_dealers', 'mix_attempts'
]);

-- One row, once a node has compared its tables with its log (projections/consistency.py). Up to entry `inherited`,
-- earlier versions wrote them. `damage` says what contradicts the log, until they are rebuilt.
create table ledger_projection (
    one       boolean primary key default true check (one),
    version   bigint not null,
    inherited bigint not null,
    damage    text   not null default ''
);
