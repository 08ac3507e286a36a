-- See voting/election/projector_link.py. A meeting whose link was never revoked has no row.

create table projector_links (
    election   bytea not null,
    generation bigint,
    at         bigint not null,
    primary key (election)
);
