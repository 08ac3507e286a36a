"""The tables that are derived from the log, and the queries that read them.

The `@change` functions in `ballot/voting/election/` determine the rows. `engine/` runs them on each committed entry and
writes the rows to PostgreSQL, so the tables can be rebuilt from the log at any time. `jobs/` act on the tables without
a request. The other folders have the queries, sorted by topic.
"""
