"""A named vote's part in common requests."""

from ....http.actions.scheme import PublicVote, SchemeActions
from ....http.services import Services
from ....ledger.format.base64url import b64
from ....reports.document import MemberCell, member_label
from ..views import NamedMember, NamedVote, named_votes
from .opening import prepare_named_vote


class OpenActions(SchemeActions):
    trust_messages = ("e.named.trust", "e.mixnet.{way}")
    prepare_keys = staticmethod(prepare_named_vote)

    async def public_votes(self, services: Services, user: bytes, election: bytes) -> list[PublicVote]:
        return list(map(_public, (await named_votes(services, user, election)).votes))


def _public(vote: NamedVote) -> PublicVote:
    holder = _cell(vote.holder) if vote.holder else None
    return PublicVote(_cell(vote.member), vote.answers, vote.offline, vote.weight, holder)


def _cell(member: NamedMember) -> MemberCell:
    return MemberCell(b64(member.id or b""), member_label(member.name, member.number, member.email), member.erased)


SCHEME = OpenActions()
