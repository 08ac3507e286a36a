-- Entries that changed nothing here, or less than they say: void ones, and those of an unknown kind.

create table skipped_entries (
    index  bigint primary key,
    kind   text not null,
    reason text not null
);
