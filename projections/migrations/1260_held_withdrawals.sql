-- See voting/election/held_withdrawals.py.

create table held_withdrawals (
    election   bytea not null,
    commitment bytea not null,
    in_force   boolean,
    held_at    bigint,
    signed     bytea,
    at         bigint not null,
    primary key (election, commitment)
);

alter table elections add column held_withdrawals bigint;
