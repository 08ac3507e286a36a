"""Drills: break something on purpose in a running cluster, and see whether it does what it should
(docs/run/drills.md).

In: the name of a drill and the nodes' addresses. Out: a report with each step, what was seen, and how long it took.
"""
