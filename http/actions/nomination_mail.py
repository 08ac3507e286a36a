"""Tells those concerned what became of a nomination. The leader has decided which mails are due.

They go through the outbox and not through the log, where a mail would show that a proposal named a member.
"""

from collections.abc import Iterable, Sequence

from ...ledger.format.base64url import b64
from ...mail.letter import Addressee, Kind, Letterhead, word
from ...mail.notices import letterhead, moment
from ...projections import nominations, personal_links, replacements
from ...voting import nomination_tables as n
from ...voting.definitions.moment import zone_of
from ...voting.tables import ids_in
from ..services import Services
from ..views.committee import person_view
from ..views.nominations import Call, profile_in, read_texts, reason_in

TO_NOMINEE = ("consented", "entered", "accepted", "rejected", "elected")
TO_SUPPORTERS = ("consented", "accepted", "rejected", "withdrawn")
TO_COMMITTEE = ("ready", "withdrawn")


async def mail_news(services: Services, call: Call, nomination: bytes, news: Sequence[str]) -> None:
    rows = [row for row in await services.ask(nominations.of, call.id) if row.nomination == nomination]
    for row in rows:
        for name in news:
            await _mail(services, call, row, name)


async def _mail(services: Services, call: Call, row: n.Nomination, news: str) -> None:
    draft, position = call.draft, call.position(row.position).title
    if news == "proposed":
        closes = moment(call.row.closes_us, zone_of(draft.time_zone or "UTC"), draft.language)
        await _to_members(services, call, [row.nominee], "proposed", position=position, closes=closes)
        return
    texts = await read_texts(services, [row])
    sentence = word(
        f"nomination_{news}", draft.language, name=profile_in(texts, row.profile_at).name, position=position
    )
    if news in TO_NOMINEE:
        reason = reason_in(texts, row.reason_at) if news == "rejected" else ""
        await _to_members(services, call, [row.nominee], "nomination", news=sentence, reason=reason)
    if news in TO_SUPPORTERS:
        supporters = (await services.ask(nominations.supporters, call.id)).get((row.position, row.nominee), [])
        await _to_members(services, call, supporters, "nomination", news=sentence, reason="")
    if news in TO_COMMITTEE:
        values = {
            "news": sentence,
            "reason": "",
            "link": f"{services.settings.site}/manage/#{b64(call.id)}/nominations",
        }
        for user in dict.fromkeys([call.election.organiser, *ids_in(call.election.organisers or b"")]):
            if address := (await person_view(services, user)).email:
                services.outbox.post(address, "nomination", draft.language, head=_head(call), unsent=None, **values)


async def _to_members(services: Services, call: Call, members: Iterable[bytes], kind: Kind, **values: str) -> None:
    async with services.reading() as connection:
        newest = await replacements.newest_ids(connection, call.id)
        found = await personal_links.recipients(connection, call.id, [newest.get(it, it) for it in members])
        listed = await services.private.members(connection, {(it.address_at, voter) for voter, it in found.items()})
    draft, link = call.draft, f"{services.settings.site}/nominate/#{b64(call.id)}"
    has_links = services.settings.allows_personal_links and draft.personal_links
    for voter, member in listed.items():
        secret = personal_links.link_secret(services.deps.vault, call.id, member, found[voter].generation)
        to = Addressee(member.name, member.number, link_secret=secret if has_links else None)
        services.outbox.post(
            member.address, kind, draft.language, False, to, head=_head(call), unsent=None, link=link, **values
        )


def _head(call: Call) -> Letterhead:
    return letterhead(call.draft)._replace(contact=call.contact)
