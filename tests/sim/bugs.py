"""Bugs to plant: each takes a guard out of the code, and the simulator must find that within a few seeds.

Those named after traps are guards of tests/scenarios too. The other traps change nothing but in a rare constellation,
which only a scenario builds.
"""

from collections.abc import Mapping

from ballot.ledger.commands.queue import CommandQueue
from ballot.ledger.raft.branches import Branches
from ballot.ledger.raft.core import RaftCore
from ballot.ledger.raft.log import RaftLog
from ballot.ledger.raft.replication import Leadership
from ballot.ledger.raft.survey import Survey
from ballot.projections.engine.leader_view import LeaderView
from ballot.voting.rules import check
from tests.support.guards import Guard, always, instead, never, without
from tests.support.scenario_guards import GUARDS

TRAPS = (
    *("trap-01-vote-before-durable", "trap-02-vote-forgotten", "trap-03-restart-forgets-terms"),
    *("trap-04-commit-by-counting-old-terms", "trap-06-stale-append-truncates", "trap-07-stale-acknowledgement"),
    *("trap-08-commit-falls", "trap-09-read-before-own-commit", "trap-12-before-own-fsync"),
    *("trap-14-configurations-without-overlap", "trap-17-own-prevote-counts"),
)
APPLIED = "Verdict(self._core.log.term(self._core.applied), self._core.applied"

GENERAL_BUGS = {name: GUARDS[name][0].mark.args[0] for name in TRAPS} | {
    "in-flight-ignored": Guard(LeaderView.proposed, (instead("extend(entries)", "extend(())"),)),
    "decided-before-the-first-entry-is-applied": Guard(CommandQueue._may_decide, (always("applied"),)),
    "refusal-does-not-wait": Guard(
        CommandQueue._decide_one, (instead("Verdict(last.term, last.index, False", f"{APPLIED}, False"),)
    ),
    "void-entries-count": Guard(check, (instead("violation(view, entry)", "None"),)),
}
DISK_BUGS = {
    "empty-node-listens-at-once": Guard(RaftCore.step, (never("is_surveying"),)),
    "empty-node-keeps-the-term": Guard(Survey.admission, (instead("term + 1, abstains=True", "term, abstains=True"),)),
    "empty-node-asks-too-few": Guard(Survey.admission, (instead("None if self.awaited else ", ""),)),
    "empty-node-votes": Guard(RaftCore.join, (never("abstains"),)),
    "empty-node-campaigns": Guard(RaftCore._may_campaign, (always("abstains"),)),
    "abstention-ends-with-the-term": Guard(RaftCore._become_follower, (never("abstains"),)),
    "removed-voter-is-awaited": Guard(Survey.learn_voters, (never("index"),)),
    "sound-voter-is-removed": Guard(Leadership.caught_up, (always("match"),)),
    "match-outlasts-the-connection": Guard(Leadership.unreachable, (without("forget_match"),)),
}
ROLLBACK_BUGS = {
    "short-log-gets-votes": Guard(RaftCore._is_up_to_date, (always("is_too_short"),)),
    "short-log-campaigns": Guard(RaftCore._may_campaign, (never("is_too_short"),)),
    "short-log-goes-on-leading": Guard(RaftCore.hear_checkpoint, (without("step_down"),)),
    "own-checkpoint-is-ignored": Guard(Branches.is_too_short, (never("checkpoint_size"),)),
    "announced-checkpoint-is-ignored": Guard(Branches.is_too_short, (never("size"),)),
    "checkpoint-blocks-later-terms": Guard(Branches.is_too_short, (always("last_term"),)),
    "lost-checkpoint-blocks-elections": Guard(Branches._places, (always("diverged"),)),
    "other-branch-is-heard": Guard(RaftCore._admits, (always("diverged"),)),
    "hashes-are-not-compared": Guard(RaftLog.has, (always("entry_hash"),)),
    "previous-hash-is-not-compared": Guard(RaftCore._has_previous, (never("commit"),)),
    "any-checkpoint-is-adopted": Guard(RaftCore.shares_log_with, (always("_verified_leader"),)),
    "trust-outlasts-the-connection": Guard(RaftCore.unreachable, (never("shares_log_with"),)),
    "applied-entries-are-not-committed": Guard(RaftCore.apply_done, (without("commit_to"),)),
}
BUGS: Mapping[str, Guard] = GENERAL_BUGS | DISK_BUGS | ROLLBACK_BUGS
