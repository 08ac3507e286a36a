"""The projection engine, which applies the log's entries to the tables.

In: committed entries, and commands for the leader to decide. Out: rows in PostgreSQL, and events to append. `machine`
connects it to the ledger, `projector` writes the rows, and `rebuild` recreates them from the log.
"""
