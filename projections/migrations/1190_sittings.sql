-- See voting/election/sittings.py.

create table sittings (
    election  bytea  not null,
    number    bigint not null,
    quorum    text,
    opens_us  bigint,
    called_us bigint,
    at        bigint not null,
    primary key (election, number)
);
