-- See voting/election/labelling.py.

create table labelling (
    which text not null,
    at    bigint not null,
    primary key (which)
);
