"""Which rulings the audit holds against the further rounds that were running."""

from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from ballot.replay.audit.rounds import check_chain
from ballot.replay.audit.state import NotedAct

ELECTION = bytes(16)


@pytest.mark.parametrize(
    ("index", "question", "findings"),
    [(21, 0, ["RuledDuringRound"]), (19, 0, []), (21, 1, [])],
    ids=["judged", "before an annulment", "on an item that was not voted on"],
)
def test_a_ruling_is_judged_only_on_a_question_and_after_the_last_annulment(index, question, findings):
    """The election has one question, and a vote of its meeting was annulled at entry 20."""
    row = SimpleNamespace(meeting=b"meeting", annulled_at=20)
    acts = [NotedAct(index, "ruling", question, {"running round"})]
    state = Mock(elections={ELECTION: SimpleNamespace(row=row, acts=acts)})
    check_chain(state, Mock(places={ELECTION.hex(): [0]}, related=lambda index: [{"running round"}]))
    assert [call.args[0] for call in state.find.call_args_list] == findings
