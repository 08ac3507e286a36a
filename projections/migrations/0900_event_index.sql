-- Finds entries by election and kind (projections/event_index.py). Every entry has a row with an empty `election`, and
-- a second one if it names an election. A node adds the rows of earlier entries when it starts.

create table event_index (
    election bytea  not null,
    kind     text   collate "C" not null,
    index    bigint not null,
    primary key (election, kind, index)
);
