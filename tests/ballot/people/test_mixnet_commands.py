"""What the commands show of a mix-net, and what they check for their users."""

import io
from types import SimpleNamespace
from unittest.mock import AsyncMock

import click
import pytest

from ballot.client.trust import Untrusted
from ballot.client.voter import NotReady
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64
from ballot.people.key_comparison import require_same_key, show_fingerprints
from ballot.schemes.mixnet.client.key import Fingerprint
from ballot.schemes.mixnet.client.trustee import CountApproval
from ballot.schemes.mixnet.commands.visit import Visit, _awaits_trustees, _show
from ballot.schemes.mixnet.projections.progress import MixProgress, TrusteeProgress
from ballot.voting.franchise import Franchise
from tests.support.mixnet import key_status
from tests.world.mixnet import mix_vote

DRAFT = {"id": b64(bytes(16)), "scheme": "mixnet"}


def organiser_who_sees(status):
    return SimpleNamespace(mixnet=AsyncMock(return_value=status))


async def test_an_organiser_sees_whom_the_fingerprint_covers_and_notices_an_opening_with_another_key(capsys):
    vote, other = mix_vote().open(), mix_vote(k=3, n=5).open()
    shown = await show_fingerprints(organiser_who_sees(key_status(vote.opened.keys)), DRAFT)
    assert f"{shown[0].text}  any 2 of these 3: Ada, Zoë, Chidi" in capsys.readouterr().err
    require_same_key(vote.election, {"definition": b64(vote.row.definition)}, shown)
    with pytest.raises(Untrusted, match="another key than the one that you compared"):
        require_same_key(vote.election, {"definition": b64(other.row.definition)}, shown)


async def test_an_organiser_is_told_whom_the_key_is_waiting_for():
    with pytest.raises(NotReady, match="waiting for Zoë"):
        await show_fingerprints(organiser_who_sees({"attempt": 0, "waiting_for": ["Zoë"]}), DRAFT)


@pytest.mark.parametrize(
    ("sizes", "warned"),
    [([5], []), ([4], ["with so few ballots,"]), ([5, 0, 1], ["with so few ballots of weight 3,"])],
)
def test_a_trustee_is_warned_of_each_small_class(sizes, warned):
    ballots = {Franchise(weight): size for weight, size in enumerate(sizes, 1)}
    shown = _show(CountApproval(bytes(16), "Board", 9, ballots, bytes(32), 0, False, False, 0, 0, []))
    warnings = [line for line in shown.split("\n") if line.startswith("WARNING")]
    assert all(words in line for words, line in zip(warned, warnings, strict=True))


def test_a_trustee_does_not_count_an_annulled_vote():
    vote = {"scheme": "mixnet", "status": "published", "corrections": [{"kind": "closed_early"}]}
    assert _awaits_trustees(vote)
    assert not _awaits_trustees(vote | {"corrections": [{"kind": "annulled"}]})


async def test_a_trustee_stops_at_another_fingerprint_than_the_one_that_was_compared(monkeypatch, capsys):
    visit = Visit(None, None, MemoryStore(), bytes(16), None, "", yes=True, waits=False)
    compared, swapped = (Fingerprint(text, 2, ["Ada", "Bo", "Cy"]) for text in ("C2YD", "6JSN"))
    await visit._require_compared(b64(bytes(16)), [compared], True, remember=True)
    await visit._require_compared(b64(bytes(16)), [compared], False, remember=False)
    monkeypatch.setattr("sys.stdin", io.StringIO("n\n"))
    with pytest.raises(click.Abort):
        await visit._require_compared(b64(bytes(16)), [swapped], False, remember=False)
    assert "the fingerprint that you compared was C2YD" in capsys.readouterr().err


@pytest.mark.parametrize(("needed", "awaited"), [(1, ["Theo"]), (2, ["Tess", "Theo"])])
def test_a_trustee_who_lost_her_key_is_awaited_only_if_the_others_are_too_few(needed, awaited):
    trustees = [TrusteeProgress("Tess", lost=True, turn="shuffle"), TrusteeProgress("Theo", turn="shuffle")]
    assert MixProgress(bytes(16), 2, "shuffle", needed, 1, trustees).waiting_for == awaited
