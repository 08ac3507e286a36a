-- Nominations (voting/election/nominations.py).

create table nomination_calls (
    election     bytea not null primary key,
    opens_us     bigint,
    closes_us    bigint,
    positions    bigint,
    supporters   bigint,
    written_at   bigint,
    changes      bigint,
    is_on_ballot boolean,
    is_erased    boolean,
    at           bigint not null
);

create table nominations (
    election    bytea not null,
    position    bigint not null,
    nominee     bytea not null,
    nomination  bytea,
    state       text,
    supporters  bigint,
    profile_at  bigint,
    proposal_at bigint,
    reason_at   bigint,
    saves       bigint,
    is_listed   boolean,
    on_paper    boolean,
    told        text,
    at          bigint not null,
    primary key (election, position, nominee)
);

create table nomination_support (
    election bytea not null,
    position bigint not null,
    nominee  bytea not null,
    member   bytea not null,
    in_force boolean,
    at       bigint not null,
    primary key (election, position, nominee, member)
);

create table nomination_participants (
    election  bytea not null,
    member    bytea not null,
    proposals bigint,
    asked     bigint,
    at        bigint not null,
    primary key (election, member)
);

create table nomination_texts (
    election   bytea not null,
    stored_at  bigint not null,
    nomination bytea,
    author     bytea,
    at         bigint not null,
    primary key (election, stored_at)
);
create index nomination_texts_of_nomination on nomination_texts (nomination);

-- An erasure looks for these few entries.
create index ledger_entry_nomination_calls on ledger_entry (index) where kind = 'NominationsCalled';
create index ledger_entry_nomination_texts on ledger_entry (index) where kind = 'NominationTextStored';
