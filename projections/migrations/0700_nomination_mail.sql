-- Mail about single nominations that waits to be sent (voting/election/nomination_mail.py).

create table nomination_mail (
    mail         bytea not null primary key,
    election     bytea,
    position     bigint,
    nominee      bytea,
    news         text,
    news_at      bigint,
    recipient    bytea,
    is_organiser boolean,
    attempts     bigint,
    retry_us     bigint,
    at           bigint not null
);
