-- See voting/election/pausing.py and schemes/blind/voting/resumed.py.

alter table elections
    add column paused_at bigint,
    add column pause bytea,
    add column resumed_at bigint,
    add column resumed_us bigint;

alter table interruptions add column paused boolean;
alter table proxies add column paused_at bigint;

create table signed_in_voting (
    election bytea primary key,
    since_at bigint,
    voter    bytea,
    number   bigint,
    at       bigint not null
);

create table cast_announcements (
    eid    bytea  not null,
    voter  bytea  not null,
    number bigint,
    at     bigint not null,
    primary key (eid, voter)
);
