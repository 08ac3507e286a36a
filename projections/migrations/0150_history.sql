-- What may be a correction without saying so (voting/election/history.py).

create table history (
    election       bytea not null,
    made_at        bigint not null,
    kind           text,
    time_us        bigint,
    made_by        bytea,
    voters         bigint,
    voter          bytea,
    codes_added    bigint,
    codes_replaced bigint,
    signer         bytea,
    at             bigint not null,
    primary key (election, made_at)
);

create table meeting_progress (
    election       bytea not null,
    began_at       bigint,
    vote_opened_at bigint,
    at             bigint not null,
    primary key (election)
);

-- While it has a row, the two tables lack the entries that an earlier version applied (projections/backfill.py).
create table history_backfill (pending boolean primary key);
insert into history_backfill select true from ledger_applied where index > 0;
