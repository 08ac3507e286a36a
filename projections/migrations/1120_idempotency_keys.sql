-- See voting/election/idempotency.py.

create table idempotency_keys (
    tag         bytea  primary key,
    fingerprint bytea,
    at          bigint not null
);
