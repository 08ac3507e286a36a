-- An address that was corrected stands for its member on no roll that the corrected list governs, although that roll
-- still has it. These are functions because every vote asks them: written into its query, they would double its time.
-- They have no joins, so that PostgreSQL finds each row by its key. None takes a table's row as its argument, because a
-- purge could then not replace that table.

create function is_on_roll(list bytea, member bytea) returns boolean language plpgsql stable as $$
begin
    return (select weight from roll where election = list and voter = member) is not null;
end $$;

-- The ids from which corrections have led to this one.
create function earlier_ids(list bytea, member bytea) returns bytea[] language plpgsql stable as $$
begin
    return array(
        with recursive earlier (voter) as (
            select voter from replacements where election = list and successor = member
            union select link.voter from earlier cross join lateral (
                select voter from replacements where election = list and successor = earlier.voter offset 0) as link)
        select voter from earlier);
end $$;

-- Whether the list has corrected this id, or has entered its number and name again, and the member has not kept the
-- address. It is not enough that somebody else on the list has it.
create function address_was_corrected(list bytea, member bytea) returns boolean language plpgsql stable as $$
declare
    former record;
begin
    if is_on_roll(list, member) then
        return false;
    end if;
    select mailbox, number_tag, name_tag into former from roll_tags where election = list and voter = member;
    return (exists (select from replacements where election = list and voter = member)
            or exists (select from roll_tags where election = list and number_tag = former.number_tag
                       and name_tag = former.name_tag and is_on_roll(list, voter)))
       and not exists (select from roll_tags where election = list and mailbox = former.mailbox
                       and is_on_roll(list, voter)
                       and (name_tag = former.name_tag or member = any(earlier_ids(list, voter))));
end $$;

-- Whether a list that governs this election has corrected the member's address. A meeting's list governs its votes.
-- A later list governs a finished election whose ids it has, as a further round does, and one that was replaced.
create function address_is_outdated(vote bytea, member bytea, member_tag bytea) returns boolean
language plpgsql stable as $$
declare
    own record;
begin
    select meeting, status, replaced_by, drafted_at into own from elections where election = vote;
    if own.meeting is not null then
        return own.meeting <> vote and address_was_corrected(own.meeting, member);
    elsif own.status not in ('tallied', 'cancelled') then
        return false;
    end if;
    return exists (
        select from (select election, voter from roll_tags where voter = member
                     union all
                     select election, voter from roll_tags where tag = member_tag and own.replaced_by is not null
                     offset 0) as later
        where case when (select drafted_at from elections where election = later.election) > own.drafted_at
                   then address_was_corrected(later.election, later.voter) end);
end $$;

-- The ids that a meeting's vote has for members whose address was corrected after its opening. They are sought by the
-- `address` or by the `member`'s id that the list has now.
--
-- A list whose numbers have moved changes each member into the next. So the name must have stayed, and the address
-- must not have a ballot already, except that of another member who is still on the list.
create function ids_before_correction(vote bytea, list bytea, address bytea, member bytea) returns setof bytea
language plpgsql stable rows 1 as $$
declare
    corrected record;
begin
    for corrected in
        select * from (select voter, mailbox, name_tag from roll_tags where election = list and mailbox = address
                       union all
                       select voter, mailbox, name_tag from roll_tags where election = list and voter = member
                       offset 0) as own
        where (select true from replacements where election = list and successor = own.voter limit 1)
    loop
        continue when not is_on_roll(list, corrected.voter) or exists (
            select from roll_tags where election = vote and mailbox = corrected.mailbox and is_on_roll(vote, voter)
              and (voter = corrected.voter or not is_on_roll(list, voter)));
        return query
            select former from unnest(earlier_ids(list, corrected.voter)) as former
            where is_on_roll(vote, former) and not is_on_roll(list, former)
              and (select name_tag is null or name_tag = corrected.name_tag from roll_tags
                   where election = list and voter = former)
            order by former limit 1;
    end loop;
end $$;
