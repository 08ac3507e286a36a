-- See redaction.py, archiving.py and erasing_voters.py in voting/election/.

create table redacted_copies (
    stored_at bigint not null,
    source    bigint,
    election  bytea,
    at        bigint not null,
    primary key (stored_at)
);
create index redacted_copies_source on redacted_copies (source);

create table archive (
    election bytea not null,
    archived boolean,
    at       bigint not null,
    primary key (election)
);

create table erased_rolls (
    election bytea not null,
    time_us  bigint,
    at       bigint not null,
    primary key (election)
);

-- Lists ask who was erased, and a node erases a whole roll while later entries wait.
create index ledger_entry_erasures on ledger_entry (index) where kind = 'PrivateErased';
create index ledger_entry_rolls on ledger_entry (index) where kind in ('VotersAdded', 'VotersKept');
