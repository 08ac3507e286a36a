-- API keys (voting/election/api_keys.py).

create table api_keys (
    key        bytea not null primary key,
    user_id    bytea,
    name       text,
    access     text,
    expires_us bigint,
    digest     bytea,
    created_at bigint,
    created_us bigint,
    revoked_at bigint,
    at         bigint not null
);
create index api_keys_of_user on api_keys (user_id);
