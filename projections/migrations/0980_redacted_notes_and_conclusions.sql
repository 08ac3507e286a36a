-- See redaction.py and concluding.py in voting/election/.

create table redacted_notes (
    election    bytea not null,
    kind        text not null,
    redacted_at bigint,
    at          bigint not null,
    primary key (election, kind)
);

create table conclusions (
    election bytea not null,
    time_us  bigint,
    at       bigint not null,
    primary key (election)
);
