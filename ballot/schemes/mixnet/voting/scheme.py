"""The mix-net's answers to the common rule book."""

from ....ledger.format.entry import Entry, parse
from ....ledger.format.receipt import Receipt
from ....voting import tables as t
from ....voting.definitions.definition import CommonDefinition, decode_definition
from ....voting.definitions.question import DefinitionError
from ....voting.election.book import Changes, Violation, also_reads
from ....voting.election.count import PublishTally, TallyPublished
from ....voting.election.erasing import require_counted
from ....voting.election.giving_up import ElectionGivenUp, GiveUp
from ....voting.franchise import Franchise
from ....voting.scheme import DraftSettings, Scheme
from ....voting.state import Place, View, put
from ....voting.trustee import threshold
from ....voting.uncast_ballot import CheckedTest
from . import casting, counting, enrolling, sealing  # noqa: F401 Importing a topic writes it into the book.
from . import tables as own
from .ceremony import ENROLMENT_BYTES, Ceremony
from .definition import MixnetDefinition, check_mixnet_fields, listed_trustees, mixnet_election, with_keys
from .ending import giving_up_rows, require_too_few_shares
from .group import word
from .key_making import attempt_rows, current_attempt
from .keys import SERVERS_KEY_BYTES, ElectionKeys
from .messages import as_violation, violation
from .turns import count_rows, has_enough_shares


def scope_of(election: bytes, meeting: bytes | None, first_round: bytes | None) -> bytes:
    """Whose trustees' key an election uses. `first_round` is the definition of its first round, if it has one."""
    if meeting:
        return meeting
    first = decode_definition(first_round) if first_round else None
    return bytes.fromhex(first.mixnet.scope) if isinstance(first, MixnetDefinition) else election


def _servers_point(definition: MixnetDefinition) -> bytes:
    return word(bytes.fromhex(definition.mixnet.servers), 1)


class MixnetScheme(Scheme[MixnetDefinition]):
    definition = MixnetDefinition
    cast_kind = "MixBallotCast"
    has_ballot_tests = True
    trustee_key_bytes = ENROLMENT_BYTES
    opening_has_key = True
    enrols_in_each_election = False
    require_erasable = staticmethod(require_counted)

    check_definition = staticmethod(check_mixnet_fields)
    require_uncountable = staticmethod(require_too_few_shares)

    def example(self, draft: DraftSettings, common: CommonDefinition) -> MixnetDefinition:
        if draft.epochs:
            raise DefinitionError("the mix-net has no epochs: each encrypted ballot is public as soon as it is cast")
        ceremony = Ceremony(bytes(16), 1, 1, ["nobody"], [bytes(ENROLMENT_BYTES)])
        return with_keys(common, [Franchise(1)], ElectionKeys(bytes(16), ceremony, [], [], bytes(SERVERS_KEY_BYTES)))

    def key_rows(self, definition: MixnetDefinition) -> list[Place]:
        return [*attempt_rows(bytes.fromhex(definition.mixnet.scope)), own.ServersKey.place(_servers_point(definition))]

    def require_keys(self, view: View, election: t.Election, definition: MixnetDefinition) -> None:
        fields, scope = definition.mixnet, bytes.fromhex(definition.mixnet.scope)
        first = view.get(t.Election, bytes.fromhex(definition.first_round)) if definition.first_round else None
        if scope != scope_of(election.election, election.meeting, first.definition if first else None):
            raise violation("TrusteeMissing", "the trustees' key was made for another election")
        attempt = current_attempt(view, scope)
        if attempt is None or not attempt.is_complete:
            raise violation("TrusteeMissing", "the trustees have not finished making their key")
        ceremony = attempt.ceremony
        made = ceremony.attempt, ceremony.k, listed_trustees(ceremony, attempt.deals, attempt.confirmations)
        if (fields.attempt, definition.k, fields.trustees) != made:
            detail = "the definition has another key than the trustees made"
            raise Violation("TrusteesDiffer", detail, refusal="TrusteesChanged")
        with as_violation():
            definition.keys(election.election).check_servers()
        if view.get(own.ServersKey, _servers_point(definition)):
            raise violation("KeyReused", "the servers' key is that of an earlier opening")

    def require_threshold(self, definition: MixnetDefinition, asked: int) -> None:
        needed = threshold(asked, len(definition.mixnet.trustees))
        if definition.k != needed:
            raise Violation("ThresholdDiffers", f"{definition.k} trustees decrypt, and the draft asks for {needed}")

    def opened(self, election: bytes, definition: MixnetDefinition, entry: Entry) -> Changes:
        yield put(own.ServersKey, _servers_point(definition), election=election)
        for number, trustee in enumerate(definition.mixnet.trustees, 1):
            yield put(t.Trustee, election, number, name=trustee.name, n=bytes.fromhex(trustee.enrolment))

    def require_countable(self, view: View, election: t.Election) -> None:
        if not has_enough_shares(view, election):
            raise Violation("TalliedTooEarly", "the shares of too few trustees are accepted", refusal="NotPublished")

    def records_ballot(self, receipt: Receipt, ballot: bytes) -> bool:
        return parse(receipt.header, receipt.public).fields.get("ballot") == ballot

    def ballot_fingerprint(self, eid: bytes, ballot: bytes) -> str:
        return sealing.ballot_fingerprint(eid, ballot)

    def check_test(self, election: bytes, definition: bytes, text: str) -> CheckedTest:
        opened = mixnet_election(election, definition)
        return sealing.check_test(opened.context, opened.definition.questions, text)


SCHEME = MixnetScheme()

for _kind in (PublishTally, TallyPublished):
    also_reads(_kind, lambda message: count_rows(message.election))
for _act in (GiveUp, ElectionGivenUp):
    also_reads(_act, lambda message: giving_up_rows(message.election))
