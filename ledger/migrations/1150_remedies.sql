-- Whose database this is, or 0 until the node has started (ledger/store/statefile.py).
alter table ledger_state add node bigint not null default 0;

alter table ledger_projection
    -- PostgreSQL cannot read a table, so no entry is applied to any of them until they are rebuilt.
    add is_frozen boolean not null default false,
    -- The last damaged index that the node has recreated, and when (ledger/store/indexes.py).
    add recreated_index text not null default '',
    add recreated_at timestamptz;
