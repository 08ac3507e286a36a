"""The projection engine, which applies the log's entries to the tables.

In: committed entries, and commands for the leader to decide. Out: rows in PostgreSQL, and events to append. `machine`
connects it to the ledger. `decider` decides commands, `runner` applies entries, `projector` writes their rows, and
`rebuild` recreates the tables from the log.
"""
