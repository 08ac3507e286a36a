-- The entry whose private part has the committee's remarks for the minutes.
create table remarks (
    election   bytea not null,
    written_at bigint,
    at         bigint not null,
    primary key (election)
);

-- An erasure looks for these few entries.
create index ledger_entry_remarks on ledger_entry (index) where kind = 'RemarksWritten';
