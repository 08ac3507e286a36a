-- What every node needs to check an opening (voting/opening.py).

create table drafts (
    election bytea not null,
    digest   bytea,
    at       bigint not null,
    primary key (election)
);

create table enrolled_keys (
    key   bytea not null,
    owner bytea,
    name  text,
    at    bigint not null,
    primary key (key)
);

create index enrolled_keys_by_owner on enrolled_keys (owner);

-- A node calls this when it starts. Now would be too early: the version before may still run, and does not fill these tables.
create procedure fill_opening_tables() language sql as $$
    -- A header ends with the hash of the private part (32 bytes), a length (4), and the hash of the entry before (32).
    insert into drafts (election, digest, at)
    select election, substring(header from octet_length(header) - 67 for 32), draft_at
    from elections join ledger_entry on index = draft_at
    on conflict (election) do update set digest = excluded.digest, at = excluded.at where drafts.at < excluded.at;

    delete from enrolled_keys;

    insert into enrolled_keys (key, owner, name, at)
    select known.key, election || user_id, invited.name, invited.enrolled_at
    from invited_trustees as invited join trustee_keys as known using (election, user_id)
    where known.at = invited.enrolled_at;
$$;
