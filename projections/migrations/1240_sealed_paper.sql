-- Paper ballots are private until a second organiser confirms them (voting/election/paper.py).

alter table paper_ballots add column commitment bytea;

create index ledger_entry_sealed_paper on ledger_entry (index) where kind = 'PaperBallotsSealed';
