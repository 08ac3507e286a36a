"""The scrub checks all that a node has stored: its log against the checkpoints, and its tables against its log.

`scrubber` runs in the ledger process, and starts a `process` for each pass. There, `scan` first has all files read
and the indexes checked by `relations`. Then it has the log read by `walk`, replayed into `scratch` tables, and those
compared with the real ones by `comparison`. The result is an `outcome`, and `reindexing` repairs the indexes in it.
"""
