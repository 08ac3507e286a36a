"""The audit: checks everything that follows from the public log.

In: the records of an export. Out: a `Report` with everything that is wrong, and the numbers of each election.
`run.audit` begins here; docs/protocol/audit.md, section 11, lists all checks.
"""
