"""How the API shows who runs an election, and who did what."""

from datetime import datetime
from typing import Annotated

import msgspec

from ...projections.accounts import api_keys
from ...projections.elections import committee, queries
from ...voting.definitions.moment import to_time
from ...voting.drafts.documents import decode_draft
from ...voting.events import PrivateAddress
from ...voting.tables import ids_in
from ..plumbing.parse import B64, doc
from ..services import Services
from ..signin.permissions import known_election, own_election
from .elections import StatusWord


class PersonView(msgspec.Struct, frozen=True):
    user: Annotated[B64, doc("The id that the log has.")]
    email: Annotated[str | None, doc("Null if it was erased.")]


class CommitteeView(msgspec.Struct, frozen=True):
    organiser: Annotated[PersonView, doc("The election's own.")]
    organisers: list[PersonView]
    observers: list[PersonView]
    kept_until: Annotated[datetime | None, doc("Nobody who has a part in the election is erased before then.")]
    tellers: list[PersonView] = []


class ActView(msgspec.Struct, frozen=True):
    """Entries of one kind in a row."""

    index: Annotated[int, doc("That of the first.")]
    at: datetime | None
    kind: Annotated[
        str,
        doc(
            "An event's name. The committee's steps in nominations are `NominationEntered`, `NominationAccepted`, "
            "`NominationRejected`, `NominationMatched` and `NominationErased`. Tidying up adds "
            "`Concluded`, `Archived` and `Unarchived`."
        ),
    ]
    count: Annotated[int, doc("How many entries they are.")]
    by: PersonView
    api_key: Annotated[str | None, doc("The name of the key that a script used.")]


class ActList(msgspec.Struct, frozen=True):
    acts: list[ActView]


class UnfinishedView(msgspec.Struct, frozen=True):
    id: B64
    title: str
    status: StatusWord
    organiser: PersonView


class UnfinishedList(msgspec.Struct, frozen=True):
    elections: list[UnfinishedView]


async def committee_view(services: Services, election: bytes) -> CommitteeView:
    row = await services.ask(known_election, election)
    organisers = [await person_view(services, one) for one in ids_in(row.organisers or b"") if one != row.organiser]
    observers = [await person_view(services, one) for one in ids_in(row.observers or b"") if one != row.organiser]
    tellers = [await person_view(services, teller) for teller in ids_in(row.tellers or b"")]
    owner = await person_view(services, row.organiser)
    return CommitteeView(owner, organisers, observers, to_time(row.kept_until_us), tellers)


async def act_list(services: Services, user: bytes, election: bytes) -> ActList:
    row = await services.ask(own_election, election, user)
    found = await services.ask(committee.acts, election, row.drafted_at, row.replaces, services.private)
    if row.is_meeting:
        for vote in await services.ask(queries.votes_of, election):
            if vote.opened_at and vote.paper_changed_at:
                found += await services.ask(committee.paper_acts, vote.election, vote.opened_at)
        found.sort(key=lambda act: act.index)
    people = {one: await person_view(services, one) for one in {act.user for act in found}}
    keys = [await services.ask(api_keys.by_id, key) for key in {act.api_key for act in found} if key]
    names = {row.key: row.name for row in keys if row}
    return ActList(
        [
            ActView(act.index, to_time(act.time_us), act.kind, act.count, people[act.user], names.get(act.api_key))
            for act in found
        ]
    )


async def unfinished_list(services: Services) -> UnfinishedList:
    rows = [await services.ask(known_election, one) for one in await services.ask(committee.unfinished)]
    documents, shown = await services.ask(services.documents, rows), []
    for row in rows:
        title = decode_draft(documents[row.election][0]).title
        shown.append(
            UnfinishedView(B64(row.election), title, row.status.value, await person_view(services, row.organiser))
        )
    return UnfinishedList(shown)


async def person_view(services: Services, user: bytes) -> PersonView:
    account = await services.ask(queries.account_by_user, user)
    hidden = await services.ask(services.private.read, account.address_at, PrivateAddress) if account else None
    return PersonView(B64(user), hidden.address if hidden else None)
