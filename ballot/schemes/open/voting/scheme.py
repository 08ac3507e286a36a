"""A named vote's answers to the common rule book."""

from hashlib import sha256

from ....ledger.format.entry import parse
from ....ledger.format.receipt import Receipt
from ....voting import tables as t
from ....voting.definitions.definition import CommonDefinition
from ....voting.definitions.question import DefinitionError
from ....voting.election.book import Violation, also_reads, election_of
from ....voting.election.erasing import require_counted
from ....voting.election.giving_up import ElectionGivenUp, GiveUp, require_trustees_overdue
from ....voting.franchise import MAX_WEIGHT_CLASSES, Franchise
from ....voting.life_cycle import Status
from ....voting.scheme import DraftSettings, GivingUp, Scheme
from ....voting.state import View
from . import casting, publishing  # noqa: F401 Importing a topic writes it into the book.
from .definition import OpenDefinition, with_classes

NO_TRUSTEES = "a named vote has no trustees: withdraw their invitations, or make the vote secret"


class OpenScheme(Scheme[OpenDefinition]):
    definition = OpenDefinition
    cast_kind = "NamedBallotCast"
    is_named = True
    enrols_in_each_election = False
    require_erasable = staticmethod(require_counted)

    def example(self, draft: DraftSettings, common: CommonDefinition) -> OpenDefinition:
        if draft.epochs:
            raise DefinitionError("a named vote has no epochs: its ballots are published after the close")
        return with_classes(common, [Franchise(1)])

    def check_definition(self, definition: OpenDefinition) -> None:
        if not definition.attested:
            raise DefinitionError("the nodes would not confirm the count")
        if len(definition.classes) > MAX_WEIGHT_CLASSES:
            raise DefinitionError(f"an election has at most {MAX_WEIGHT_CLASSES} combinations of weight and group")

    def require_keys(self, view: View, election: t.Election, definition: OpenDefinition) -> None:
        """Invited trustees would believe that they guard the ballots."""
        if election.invited_count:
            raise Violation("TrusteesDiffer", NO_TRUSTEES, refusal="TrusteesChanged")

    def require_uncountable(self, view: View, event: GivingUp, now_us: int) -> None:
        """A dishonest leader can record a commitment without its ballot. Then the ballots are never complete."""
        election = election_of(view, event.election)
        if election.status is not Status.CLOSED or event.missing or not event.reason:
            detail = "all ballots are published, or it names missing keys, or it gives no reason"
            raise Violation("GivenUpWrongly", detail, refusal="Countable")
        closed = view.get(t.ClosingTime, event.election) or t.ClosingTime(event.election)
        require_trustees_overdue(election, closed.time_us, now_us)  # The leader gets as long as trustees would.

    def records_ballot(self, receipt: Receipt, ballot: bytes) -> bool:
        return parse(receipt.header, receipt.public).fields.get("digest") == sha256(ballot).digest()


SCHEME = OpenScheme()

for _act in (GiveUp, ElectionGivenUp):
    also_reads(_act, lambda message: [t.ClosingTime.place(message.election)])
