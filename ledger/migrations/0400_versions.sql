-- The versions that other nodes have announced (ledger/cluster_version.py).

create table ledger_version (
    node    bigint primary key,
    version bigint not null
);
