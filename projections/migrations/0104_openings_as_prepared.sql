-- What every node needs to check an opening. For older drafts the rule does without them (voting/opening.py).

create table drafts (
    election   bytea not null,
    digest     bytea,
    drafted_at bigint,
    at         bigint not null,
    primary key (election)
);

create table enrolled_keys (
    key   bytea not null,
    owner bytea,
    name  text,
    at    bigint not null,
    primary key (key)
);

create index enrolled_keys_by_owner on enrolled_keys (owner);
