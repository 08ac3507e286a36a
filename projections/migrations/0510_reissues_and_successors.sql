-- An election that was corrected and sent again, and the one that took its place.
alter table elections add column replaces bytea;
alter table elections add column replaced_by bytea;

-- A successor has a part in an election's records, too.
drop index ledger_entry_committees;
create index ledger_entry_committees on ledger_entry (index)
    where kind in ('ElectionDrafted', 'CommitteeChanged', 'ElectionHandedOver', 'ElectionPassedOn');
