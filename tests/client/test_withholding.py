"""The programs of trustees and voters against nodes that withhold entries, or give them wrong labels."""

import re
from contextlib import suppress
from unittest.mock import patch

import pytest

from ballot.client.api import NoAnswer, Refused
from ballot.client.cursor import Cursor, entries_after
from ballot.client.trust import Untrusted
from ballot.client.trustee import Annulled
from ballot.client.voter import NotReady
from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64
from ballot.ledger.format.entry import seal
from ballot.schemes.blind.client.trustee import Trustee
from ballot.schemes.mixnet.client.trustee import MixTrustee
from ballot.voting.labels import label_of
from tests.support.extracts import DISGUISES, FOREIGN, FOREIGN_DRAFT, annulled_vote, disguised
from tests.world.cluster import ANSWERS, MemoryCluster, MemoryLine, Scene, TrusteeLine
from tests.world.election import ELECTION
from tests.world.keys import long_key
from tests.world.log import Draft
from tests.world.mixnet import MixVote

KEY = long_key(4)


class CountLine(MemoryLine):
    """Its nodes have a mix-net election that awaits its trustees, after somebody else's draft, which they withhold."""

    def __init__(self, *, is_labelled=True, wrong_labels=None):
        super().__init__(MemoryCluster())
        self.cluster.is_labelled, self.cluster.wrong_labels = is_labelled, wrong_labels or {}
        self.cluster.withheld.add(self.cluster.add(FOREIGN_DRAFT).index)
        self.vote = MixVote(self.cluster).open().vote().close().begin()

    def trustee(self):
        return MixTrustee(self.account(), self.log(), self.vote.election, self.vote.seed(1))

    def _answer(self, method, path, body):
        if path.startswith(f"/api/elections/{b64(self.vote.election)}"):
            return 200, {"first_round": None, "meeting": None}
        return super()._answer(method, path, body)


@pytest.fixture
def line():
    return CountLine()


async def test_a_mix_net_trustee_misses_each_entry_that_is_withheld(line):
    assert (await line.trustee().inspect()).unproven == 0
    assert all(f"election={b64(line.vote.election)}" in path for _, _, path, *_ in line.requests if "entries" in path)
    for entry in line.cluster.entries[2:]:
        line.cluster.withheld = {2, entry.index}
        with pytest.raises(Untrusted, match=f"entry {entry.index} is withheld"):
            await line.trustee().inspect()


@pytest.mark.slow
@pytest.mark.parametrize("labels", [b"", label_of(FOREIGN)], ids=["none", "foreign"])
async def test_no_label_hides_an_entry_from_a_mix_net_trustee_that_counts_for_the_nodes(line, labels):
    honest = line.cluster.drafts
    for entry in line.cluster.entries[2:]:
        line.cluster = MemoryCluster()
        line.cluster.is_labelled, line.cluster.wrong_labels = True, {entry.index: labels}
        line.cluster.extend(honest[1:])
        line.cluster.withheld = {2, entry.index}
        with pytest.raises((Untrusted, NotReady)):
            await line.trustee().inspect()


async def test_a_mix_net_trustee_is_told_what_is_unproven_in_an_election_from_before_labels():
    assert (await CountLine(is_labelled=False).trustee().inspect()).unproven == 1


async def test_a_mix_net_trustee_reads_again_when_the_family_has_grown(line):
    trustee = line.trustee()
    await trustee.read_ahead()
    line.cluster.append("VoteAdded", {"election": FOREIGN, "vote": line.vote.election})
    line.cluster.withheld, line.cluster.extract = set(), "grown"
    assert sum((await trustee.inspect()).ballots.values()) == 4


async def test_a_node_that_keeps_changing_its_extract_gets_no_count(line):
    trustee, read = line.trustee(), Cursor.read

    async def read_one(cursor, log, last):
        line.cluster.extract += "more"
        return await read(cursor, log, cursor.position)

    with patch.object(Cursor, "read", read_one), pytest.raises(NoAnswer, match="keep changing"):
        await trustee.inspect()


@pytest.mark.parametrize("is_labelled", [True, False])
async def test_a_blind_trustee_keeps_her_key_if_an_annulment_may_be_withheld(is_labelled):
    line = TrusteeLine(annulled_vote(rsa.modulus(KEY), is_labelled=is_labelled))
    trustee = Trustee(line.account(), line.log(), KEY)
    board = await trustee.board(ELECTION)
    with pytest.raises(Annulled):
        await trustee.release(board)
    line.cluster.withheld.add(line.cluster.entries[-1].index)
    with pytest.raises(Untrusted, match="withheld"):
        await trustee.release(board)


@pytest.mark.parametrize("disguise", DISGUISES)
@pytest.mark.parametrize("index", range(2, 6))
async def test_a_blind_trustee_misses_each_entry_that_is_withheld_unless_it_is_void(index, disguise):
    line = TrusteeLine(annulled_vote(rsa.modulus(KEY), wrong_labels=disguised(index, disguise)))
    line.cluster.withheld.add(index)
    is_annulment_void = (line.cluster.entries[index - 1].kind, disguise) == ("VoteAnnulled", "foreign label")
    trustee = Trustee(line.account(), line.log(), KEY)
    with suppress(Refused, Untrusted):
        await trustee.release(await trustee.board(ELECTION))
    assert line.posted == (["/trustee-key"] if is_annulment_void else [])


async def test_a_node_cannot_pass_off_a_foreign_leaf_as_the_annulment():
    line = TrusteeLine(annulled_vote(rsa.modulus(KEY)))
    annulment = line.cluster.entries[-1]
    other = MemoryCluster()
    other.is_labelled = True
    line.cluster.entries[-1] = other.add(FOREIGN_DRAFT)
    line.cluster.withheld.add(line.cluster.entries[-1].index)
    log = line.log()
    with pytest.raises(Untrusted, match="not those of the log"):
        [entry async for entry in entries_after(log, line.cluster.entries[annulment.index - 2], annulment.index)]


@pytest.mark.parametrize("first", range(2, 10))
async def test_a_cursor_proves_pages_from_any_place_and_notices_a_log_that_was_rewritten(first):
    cluster, other = MemoryCluster(), MemoryCluster()
    for number in range(11):
        cluster.append("Note", {"number": number})
        other.append("Note", {"number": -number - 1})
    cursor, log = Cursor(first), MemoryLine(cluster).log()
    assert await cursor.read(log, 9) + await cursor.read(log, 10) == cluster.entries[first - 1 : 10]
    with pytest.raises(Untrusted, match="not those of the log"):
        await cursor.read(MemoryLine(other).log(), 12)


async def test_a_single_entry_with_a_wrong_label_is_not_believed_and_a_withheld_one_is_refused():
    scene = Scene()
    scene.cluster.is_labelled, scene.cluster.wrong_labels = True, {2: label_of(FOREIGN)}
    scene.cluster.open()
    with pytest.raises(Untrusted, match="wrong labels"):
        await scene.voter.fetch_election(ELECTION)
    scene.cluster.withheld.add(2)
    with pytest.raises(Refused, match="NotAReader"):
        await scene.voter.fetch_election(ELECTION)


@pytest.mark.parametrize("election", [ELECTION, FOREIGN], ids=["own", "foreign"])
async def test_a_receipt_counts_only_with_the_label_of_its_election(election):
    scene = Scene()
    scene.cluster.is_labelled, scene.cluster.wrong_labels = True, {3: label_of(election)}
    scene.cluster.open()
    trusted = await scene.ready()
    scene.voter.fill_in(trusted, ANSWERS)
    answer = await scene.cast(trusted)
    if election == ELECTION:
        assert await scene.voter.accept(trusted, answer) == 3
    else:
        with pytest.raises(Untrusted, match="label"):
            await scene.voter.accept(trusted, answer)


class PagedLine(MemoryLine):
    """Its nodes have 300 entries, and show seven at a time, wherever the caller wants them to end."""

    def __init__(self):
        super().__init__(MemoryCluster())
        self.cluster.extend(Draft("Note", {"number": number}) for number in range(299))

    def _answer(self, method, path, body):
        path = re.sub(r"from=(\d+)&to=\d+", lambda match: f"from={match[1]}&to={int(match[1]) + 6}", path)
        return super()._answer(method, path, body)


async def test_a_range_is_read_exactly_however_long_the_pages_are():
    line = PagedLine()
    entries = line.cluster.entries
    assert [entry async for entry in entries_after(line.log(), entries[270], 300)] == entries[271:]
    assert await Cursor(260).read(line.log(), 262) == entries[259:262]


@pytest.mark.parametrize("index", [2, 4])
async def test_a_signed_entry_that_names_another_place_is_not_believed(index):
    cluster = MemoryCluster()
    before = cluster.append("Note", {})
    cluster.take(seal(prev_hash=before.hash, index=index, term=1, time_us=1, kind="Note", public=b"\x80"))
    with pytest.raises(Untrusted, match="does not follow"):
        await Cursor(2).read(MemoryLine(cluster).log(), 3)


async def test_a_path_of_the_wrong_length_is_refused():
    line = PagedLine()
    log = line.log()
    await log.checkpoint(300)
    line.spoil = {"proof": []}
    with pytest.raises(Untrusted, match="wrong length"):
        await Cursor(4).read(log, 9)
