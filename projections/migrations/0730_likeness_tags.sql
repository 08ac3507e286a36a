-- The leader finds a member whose name is written with initials, fewer words or other spaces, on a roll of any size.

alter table roll_tags add column likeness_tags bytea;

-- The node makes the tags when it starts.
insert into untagged_entries
select distinct election, address_at from roll_tags join elections using (election)
where tag is distinct from mailbox and status not in ('tallied', 'cancelled')
on conflict do nothing;
