-- A sealed ballot has a little more than the 2 kB above which PostgreSQL tries to compress a value, and then moves it
-- to a second table in pieces. Encrypted bytes do not get shorter, and a ballot fits into its row.

alter table ledger_private alter sealed set storage external, set (toast_tuple_target = 8160);

-- As before, with fewer steps: the state changes once, unless entries are removed. That must come before the commit
-- index rises.
create or replace function ledger_write(
    p_epoch bigint, p_term bigint, p_vote bigint, p_commit bigint, p_truncate bigint, p_sync boolean,
    p_index bigint[], p_terms bigint[], p_kind text[], p_header bytea[], p_public bytea[],
    p_private_index bigint[], p_private bytea[]
) returns void language plpgsql as $$
begin
    if not p_sync then
        perform set_config('synchronous_commit', 'off', true);
    end if;
    update ledger_state
        set term = p_term, vote = p_vote, commit = greatest(commit, case when p_truncate = 0 then p_commit end)
        where epoch = p_epoch;
    if not found then
        raise exception 'fenced: another writer owns this ledger' using errcode = 'BL002';
    end if;
    if p_truncate > 0 then
        delete from ledger_private where index >= p_truncate;
        delete from ledger_entry where index >= p_truncate;
        update ledger_state set commit = p_commit where commit < p_commit;
    end if;
    insert into ledger_entry (index, term, kind, header, public)
        select * from unnest(p_index, p_terms, p_kind, p_header, p_public);
    if cardinality(p_private_index) > 0 then
        insert into ledger_private (index, sealed) select * from unnest(p_private_index, p_private);
    end if;
end $$;
