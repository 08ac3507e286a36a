"""What the leader holds to in nominations."""

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, rule

from ballot.ledger.decision import Known
from ballot.voting import nomination_tables as n
from ballot.voting.definitions.definition import DefinitionError, Question, encode_definition
from ballot.voting.definitions.question import About
from ballot.voting.election.nominations import MAX_PROPOSAL_MAILS, MAX_PROPOSALS
from ballot.voting.nominations import Reason
from tests.support.nomination_call import ADA, BO, CY, MEMBERS, Called
from tests.world.election import define
from tests.world.life import VOTING_US
from tests.world.nominations import DEADLINE_US


def test_members_act_only_within_the_period_but_withdraw_later_too() -> None:
    call = Called(opens_us=VOTING_US + 10)
    assert call.do(ADA, "consent", ADA) == "NominationsNotOpen"
    assert call.do(ADA, "consent", ADA, now_us=DEADLINE_US - 1) == ""
    for who, step in ((ADA, "consent"), (BO, "support"), (BO, "propose")):
        assert call.do(who, step, ADA, now_us=DEADLINE_US) == "NominationsClosed"
    assert call.do("committee", "enter", BO, now_us=DEADLINE_US) == ""
    assert call.do(ADA, "withdraw", ADA, now_us=DEADLINE_US) == ""


def test_acceptance_needs_consent_enough_supporters_and_the_text_that_was_read() -> None:
    call = Called(supporters=2)
    assert call.do(BO, "propose", ADA) == ""
    assert call.do("committee", "accept", ADA) == "ConsentMissing"
    assert call.do(BO, "consent", ADA) == call.do(CY, "support", ADA) == "UnknownNomination"
    assert call.do(ADA, "consent", ADA) == ""
    assert call.do(ADA, "support", ADA) == "BadNomination"
    assert call.do("stranger", "support", ADA) == "NotOnRoll"
    assert call.do(BO, "support", ADA) == call.do("committee", "enter", ADA, supporters=(call.life.listed(BO),)) == ""
    assert call.do("committee", "accept", ADA) == "SupportMissing"
    assert call.do(CY, "support", ADA) == ""
    assert call.do("committee", "accept", ADA, version=1) == "NominationChanged"
    assert call.do(CY, "accept", ADA) == "NotOrganiser"
    assert call.do("committee", "accept", ADA) == ""
    assert call.do(CY, "retract", ADA) == "NominationDecided"
    assert call.do(ADA, "erase", ADA) == "NominationsKept"
    assert call.do(ADA, "consent", ADA) == "" and call.row(ADA).state == "consented"


def test_support_is_waived_only_with_a_reason_and_only_for_this_acceptance() -> None:
    call, reason = Called(supporters=20), Reason("The nominating committee's candidate.").encode()
    assert call.do("committee", "enter", ADA) == ""
    assert call.do("committee", "accept", ADA, waives_support=True) == "SupportMissing"
    assert call.do("committee", "accept", ADA, text=reason) == "SupportMissing"
    assert call.do("committee", "accept", ADA, waives_support=True, text=reason) == ""
    assert call.do("committee", "accept", ADA) == "" and call.row(ADA).reason_at
    assert call.do(ADA, "consent", ADA) == "" and not call.row(ADA).reason_at
    assert call.do("committee", "accept", ADA) == "SupportMissing"


@pytest.mark.parametrize(("now_us", "news"), [(VOTING_US, ["proposed"]), (DEADLINE_US, [])])
def test_the_committee_passes_on_only_a_proposal_that_fits_nobody(now_us, news) -> None:
    call = Called()
    id_of = call.life.listed

    def match(nominee, unmatched="stranger", proposer=BO, who="committee"):
        fields = {"unmatched": id_of(unmatched), "voter": id_of(nominee), "supporters": (id_of(proposer),)}
        command = call.step(who, "propose", nominee, **fields)
        return call.submit(command, now_us)

    assert call.do(BO, "propose", "stranger") == call.do(BO, "propose", CY) == ""
    assert match(ADA, who=BO) == "NotOrganiser"
    assert match(BO) == match("outsider") == match(ADA, proposer=CY) == "BadNomination"
    assert match(ADA, unmatched=CY) == "NominationChanged"
    assert match(ADA) == "" and match(CY) == "NominationChanged"
    row = call.row(ADA)
    text = call.log.state.get(n.NominationText, row.election, row.proposal_at)
    assert (row.supporters, call.changes()[-1].news) == (1, news)
    assert (text.nomination, text.author) == (row.nomination, id_of(BO))


def test_proposals_cause_few_mails_and_look_alike_in_public() -> None:
    call = Called(positions=10)
    for attempt in range(MAX_PROPOSALS):
        assert call.do(BO, "propose", ADA if attempt % 3 else "stranger", attempt % 10) == ""
    assert call.do(BO, "propose", CY) == call.do(BO, "propose", "stranger") == "TooManyProposals"
    to_ada = [change for change in call.changes() if change.row.nominee == call.life.listed(ADA) and change.news]
    assert len(to_ada) == MAX_PROPOSAL_MAILS
    public = {(entry.kind, *entry.fields) for entry in call.log.entries[-2 * MAX_PROPOSALS :]}
    assert public == {
        ("NominationTextStored", "election"),
        ("NominationChanged", "command", "election", "changes_ballot"),
    }


def test_every_proposal_waits_for_one_claim_even_if_it_leads_to_no_mail() -> None:
    call = Called()
    for nominee in (ADA, ADA, "stranger"):
        assert call.do(BO, "propose", nominee) == ""
    queue = call.log.state.tables[n.WaitingMail.table]
    assert [row["news"] for row in queue.values()] == ["proposed", "", "proposed"]
    mails = [mail for (mail,) in queue]
    assert call.submit(call.claim(*mails)) == "" and not call.log.state.tables[n.WaitingMail.table]
    assert call.submit(call.claim(mails[0])) == "AlreadyClaimed"


def test_a_repeated_command_is_the_same_entry() -> None:
    call = Called()
    command = call.step(BO, "propose", ADA)
    call.log.submit(command)
    assert call.log.submit(command) == Known(len(call.log.entries))


def test_a_step_is_taken_only_under_the_draft_in_which_its_position_was_found() -> None:
    call = Called()
    version = call.log.row("elections", call.life.election)["draft_changes"]
    assert call.do(ADA, "consent", ADA, draft_version=version - 1) == "DraftChanged"
    assert call.do(ADA, "consent", ADA, draft_version=version) == ""


def test_the_election_opens_only_with_the_accepted_candidates_on_the_ballot() -> None:
    call = Called()

    def opening() -> str:
        return call.submit(call.life.open(draft_changes=call.log.row("elections", call.life.election)["draft_changes"]))

    assert call.do(ADA, "consent", ADA) == call.do("committee", "accept", ADA) == ""
    assert opening() == call.fill_now(VOTING_US) == "NominationsPending"
    assert call.submit(call.fill(0, call.call_row.written_at), DEADLINE_US) == "DraftChanged"
    assert call.fill_now() == call.do(ADA, "withdraw", ADA) == ""
    assert opening() == "NominationsPending"
    assert call.fill_now() == opening() == ""
    assert call.do("committee", "enter", BO) == "NominationsClosed"


class RandomNominations(RuleBasedStateMachine):
    """Members, a stranger and the committee take any step, before and after the deadline."""

    def __init__(self) -> None:
        super().__init__()
        self.call, self.now_us, self.ballot = Called(supporters=1), VOTING_US, None
        self.consented, self.supporters = set(), {name: set() for name in MEMBERS}

    def _accepted(self) -> dict[str, int]:
        rows = {name: self.call.row(name) for name in MEMBERS}
        return {name: row.profile_at for name, row in rows.items() if row and row.state == "accepted"}

    @rule(
        who=st.sampled_from([*MEMBERS, "stranger"]),
        step=st.sampled_from(["propose", "support", "retract"]),
        nominee=st.sampled_from(MEMBERS),
    )
    def back_somebody(self, who, step, nominee) -> None:
        if not self.call.do(who, step, nominee, now_us=self.now_us):
            assert self.now_us < DEADLINE_US and who not in ("stranger", nominee)
            (self.supporters[nominee].discard if step == "retract" else self.supporters[nominee].add)(who)

    @rule(step=st.sampled_from(["consent", "consent", "withdraw", "erase"]), nominee=st.sampled_from(MEMBERS))
    def act_as_nominee(self, step, nominee) -> None:
        if not self.call.do(nominee, step, nominee, now_us=self.now_us):
            assert step != "consent" or self.now_us < DEADLINE_US
            (self.consented.add if step == "consent" else self.consented.discard)(nominee)

    @rule(step=st.sampled_from(["accept", "accept", "reject"]), nominee=st.sampled_from(MEMBERS))
    def decide(self, step, nominee) -> None:
        self.call.do("committee", step, nominee, now_us=self.now_us)

    @rule(nominee=st.sampled_from(MEMBERS), signer=st.sampled_from(MEMBERS))
    def enter_from_paper(self, nominee, signer) -> None:
        signed = (self.call.life.listed(signer),) * 2
        if not self.call.do("committee", "enter", nominee, now_us=self.now_us, supporters=signed):
            self.consented.add(nominee)
            self.supporters[nominee].add(signer)

    @rule(is_late=st.booleans())
    def fill_the_ballot(self, is_late) -> None:
        self.now_us = DEADLINE_US if is_late and len(self.call.changes()) > 8 else self.now_us
        if not self.call.fill_now(self.now_us):
            assert self.now_us >= DEADLINE_US
            self.ballot = self._accepted()

    @invariant()
    def each_supporter_counts_once(self) -> None:
        assert all(getattr(self.call.row(name), "supporters", 0) == len(self.supporters[name]) for name in MEMBERS)

    @invariant()
    def the_accepted_have_consented_and_are_supported(self) -> None:
        assert all(name in self.consented and self.supporters[name] for name in self._accepted())

    @invariant()
    def a_ballot_that_may_open_is_current(self) -> None:
        assert not self.call.call_row.is_on_ballot or self.ballot == self._accepted()

    @invariant()
    def members_alone_cannot_cause_the_same_mail_twice(self) -> None:
        for name in MEMBERS:
            own = [change for change in self.call.changes() if change.row.nominee == self.call.life.listed(name)]
            news, decisions = [it for change in own for it in change.news], sum(not change.member for change in own)
            assert all(news.count(kind) <= 1 + decisions for kind in news)


RandomNominations.TestCase.settings = settings(max_examples=25, stateful_step_count=40, deadline=None)
TestRandomNominations = RandomNominations.TestCase


def test_only_a_definition_of_the_new_format_has_a_long_statement() -> None:
    questions = [Question("Who?", "plurality", ["Ada"], 1, about=[About("x" * 10_000)])]
    assert encode_definition(define(questions=questions, decision_rules=True))
    with pytest.raises(DefinitionError, match="longer than 2000"):
        encode_definition(define(questions=questions))
