-- The leader finds a member whose name is in another order, or whose number has lost its leading zeros.

alter table roll_tags add column unpadded_tag bytea;
create index roll_tags_unpadded on roll_tags (election, unpadded_tag) where unpadded_tag is not null;

-- `name_tag` now stands for the name's key. The node makes both tags when it starts.
insert into untagged_entries
select distinct election, address_at from roll_tags join elections using (election)
where tag is distinct from mailbox and status not in ('tallied', 'cancelled')
on conflict do nothing;
