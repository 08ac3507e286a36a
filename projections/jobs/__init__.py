"""Everything that happens without a request.

In: the tables. Out: commands to the leader, as if somebody had asked. `duties` opens, closes, publishes and erases;
`attesting` compares published ballots; `trustee_keys` offers and releases the nodes' keys; `tallying` counts;
`mailing` sends mail. docs/develop/architecture.md has the order.
"""
