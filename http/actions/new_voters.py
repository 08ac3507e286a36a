"""Makes a voter for the ledger of a member, and checks weights and groups before anybody is added."""

import secrets
from collections.abc import Callable, Iterable, Sequence, Set

from msgspec.structs import replace

from ...ledger.client import Answer
from ...ledger.store.vault import Vault
from ...lists.members import RollMember
from ...projections.elections import queries
from ...projections.roll import code_keys, franchises
from ...voting import commands as c
from ...voting.definitions.definition import Definition, decode_definition
from ...voting.drafts.draft import ElectionDraft
from ...voting.election.addresses import Tags
from ...voting.franchise import MAX_WEIGHT_CLASSES, Franchise, why_not_addable
from ...voting.identity import folded
from ...voting.life_cycle import RUNNING
from ...voting.merging import class_for
from ..plumbing.idempotency import ListContent, content_of
from ..plumbing.problems import Refused
from ..services import Services
from .amending import under_current_draft

_ID_BYTES, _SALT_BYTES = 16, 32
FOREIGN_ID = "the id is somebody else's"
WAS_ANOTHER = "the id was on the roll with another number, name or address: give the member a new id"


def new_voter(vault: Vault, member: RollMember) -> c.NewVoter:
    """The voter gets an id only for this election, so that nobody can find the same person elsewhere in the log."""
    tag, *found_by = Tags.of(vault.address_tag, member.email, member.number, member.name)
    random = secrets.token_bytes(_ID_BYTES + _SALT_BYTES)
    fields = member.weight, member.number, member.name, member.group, member.key
    return c.NewVoter(member.id or random[:_ID_BYTES], tag, member.email, random[_ID_BYTES:], *fields, *found_by)


async def group_speller(services: Services, election: bytes, named: Set[str] = frozenset()) -> Callable[[str], str]:
    """Gives a group the spelling that the roll has, or one of those `named` by questions, if only the case differs."""
    known = [*named, *await services.ask(franchises.groups, election)]
    exact, spellings = set(known), {folded(group): group for group in known}
    return lambda group: group if group in exact else spellings.get(folded(group), group)


async def check_franchises(services: Services, row: queries.ElectionRow, wanted: Set[Franchise]) -> None:
    """Refuses weights and groups that the roll cannot take, before anybody is added or removed. Raises Refused."""
    if row.definition is not None:
        definition = decode_definition(row.definition)
        takes_voters = row.status in RUNNING and definition.late_voters is True
        if takes_voters and (reason := await _why_not_late(services, row.election, definition, wanted)):
            raise Refused("NewWeight", reason)
    elif (count := len({*wanted, *await services.ask(franchises.on_roll, row.election)})) > MAX_WEIGHT_CLASSES:
        detail = (
            f"an election has at most {MAX_WEIGHT_CLASSES} different weights, those of each group apart, not {count}"
        )
        raise Refused("TooManyWeights", detail)


async def _why_not_late(services: Services, election: bytes, definition: Definition, wanted: Set[Franchise]) -> str:
    """After classes were merged, a late voter still needs a group of the list: a misspelt one may lose a question."""
    classes = definition.franchises()
    async with services.reading() as connection:
        listed = await franchises.listed(connection, election)
        if listed == await franchises.on_roll(connection, election):
            return why_not_addable(wanted, classes)
    groups = {one.group for one in [*listed, *classes] if one.group or one in listed}
    served = {one for one in wanted if one.group in groups and class_for(definition.questions, classes, one) in classes}
    return why_not_addable(wanted - served, listed)


def refuse_names(draft: ElectionDraft, what: str) -> None:
    """Raises Refused(NoNames) if the way is `code`. `what` says what has names, and what to do instead."""
    if draft.way == "code":
        raise Refused("NoNames", f"with the way code, no number, name or address may be on a server: {what}")


def content_without_names(members: Iterable[RollMember], *more: int | Sequence[object]) -> ListContent:
    """Returns the members' content, still without `voter_terms`. The leader compares who they are by their ids."""
    rows = [(str(member.weight), member.group, member.id, member.key, member.distinct) for member in members]
    unordered = [part if isinstance(part, int) else sorted(map(content_of, part)) for part in (rows, *more)]
    return ListContent(content_of(rows, *more), content_of(*unordered))


def terms_of(new: c.NewVoter, *, distinct: bool, chosen_id: bytes = b"") -> bytes:
    """Hashes what a request says of a new voter. The spelling of the group is left out, as it depends on the roll."""
    return content_of(str(new.weight), folded(new.group), new.key, distinct, chosen_id)


async def record_voters(
    services: Services,
    row: queries.ElectionRow,
    command: c.AddVoters | c.EditRoll,
    content: ListContent,
    *,
    tables: bool = True,
) -> Answer:
    """Records voters whose names the caller has found to be allowed by the draft of `row`.

    `content` and `tables` are as in `Services.record`. Raises Refused, Unavailable.
    """
    if keys := [new.key for new in command.voters if new.key]:
        command = replace(command, key_holders=await services.ask(code_keys.last_holders, row.election, keys))
    if not any(new.tag for new in command.voters):
        return await services.record(command, tables=tables, content=content)

    async def attempt(current: queries.ElectionRow) -> Answer:
        if current is not row:
            refuse_names(await services.ask(services.draft, current), "the way was changed meanwhile")
        return await services.record(
            replace(command, draft_version=current.draft_changes), tables=tables, content=content
        )

    return await under_current_draft(services, row, attempt)
