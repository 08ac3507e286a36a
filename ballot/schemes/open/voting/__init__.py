"""The ballot scheme `open`: a named vote.

A voter commits to a ballot in public, and the servers keep the ballot itself in the entry's private part. When the
count may begin, all ballots are published beside their voters' ids. So nobody reads running totals from the log, and no
ballot can be changed or left out. See docs/protocol/named.md.
"""
