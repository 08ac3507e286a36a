"""How a worker finds the members who take part in nominations."""

from types import SimpleNamespace
from unittest.mock import AsyncMock, Mock

from ballot.http.actions import nominating
from ballot.http.actions.member_lookup import members_named
from ballot.http.plumbing.problems import Refused
from ballot.http.signin.tokens import Bearer
from ballot.projections.roll import roll_views
from ballot.voting.election.addresses import ListedAddress
from tests.support.guards import fails_without, without


@fails_without(nominating.member_of, without("require_mailbox"))
async def test_with_the_way_both_a_code_alone_takes_no_part(monkeypatch):
    async def refusal(way, by_code):
        monkeypatch.setattr(nominating, "read_call", AsyncMock(return_value=Mock(draft=Mock(way=way))))
        request = SimpleNamespace(
            context=Mock(bearer=Bearer(b"user", by_code=by_code)), get_header=lambda _: "key", method="PUT", path="/"
        )
        try:
            await nominating.member_of(AsyncMock(), request, b"user", bytes(16), None)
        except Refused as refused:
            return refused.refusal
        return ""

    assert await refusal("both", by_code=True) == "MailboxNeeded"
    assert await refusal("both", by_code=False) == await refusal("code", by_code=True) == ""


async def test_the_roll_is_decrypted_once_for_all_names():
    roll = [ListedAddress(bytes([number]), b"", "", b"", name=f"Member {number}") for number in range(200)]
    services = Mock(ask=AsyncMock(side_effect=lambda query, *_: roll if query is roll_views.members else []))
    found = await members_named(services, bytes(16), [member.name for member in roll[::10]], by_name=True)
    assert found == [member.voter for member in roll[::10]]
    assert [call.args[0] for call in services.ask.call_args_list].count(roll_views.members) == 1
