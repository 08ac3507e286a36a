-- Rulings after the count (voting/election/rulings.py).

create table rulings (
    election       bytea not null,
    number         bigint not null,
    question       bigint,
    kind           text,
    candidates     bytea,
    chosen         bytea,
    new_vote       boolean,
    reason         text,
    made_by        bytea,
    made_at        bigint,
    made_us        bigint,
    taken_back_by  bytea,
    taken_back_for text,
    taken_back_us  bigint,
    at             bigint not null,
    primary key (election, number)
);

alter table elections add column rulings bigint;
alter table elections add column ruled_at bigint;
