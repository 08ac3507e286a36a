-- A meeting's tellers (voting/election/tellers.py), and who voted on a paper slip (voting/election/paper.py).

alter table elections add column tellers bytea;
create index elections_with_tellers on elections (election) where tellers is not null;

create table paper_slips (
    eid       bytea not null,
    voter     bytea not null,
    issued_at bigint,
    at        bigint not null,
    primary key (eid, voter)
);
