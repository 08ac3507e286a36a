"""Chains an election and its further rounds, such as runoffs, into one decision for each contest.

In: the counts and rulings of every round. Out: where the election stands (`standing`), the round that is due
(`next_round`), how a round that was held differs from the announced one (`round_changes`), and whether a planned round
would change the earlier ones (`rehearsal`).
"""
