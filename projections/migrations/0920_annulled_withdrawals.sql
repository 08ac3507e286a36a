-- An annulment can undo the withdrawals from a further round (voting/election/annulment.py).

alter table rounds add column withdrawals_annulled boolean;
