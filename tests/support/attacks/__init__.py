"""Attacks on the election of `tests.world`, each with the name under which an audit must find it.

`FILE` attacks change records, as anyone can who holds the export. `INSIDER` attacks change what the log says and seal
it anew, as a majority of the nodes together could; then only what others signed, or what can be computed, tells.
`OUTSIDE` ones cannot show in one export and are stopped elsewhere. `SILENT` ones pass, and
docs/reference/security-audit.md says why.
"""

from tests.support.attacks.acts import ACT_ATTACKS
from tests.support.attacks.api_keys import API_KEY_ATTACKS
from tests.support.attacks.attested import ATTESTED_ATTACKS
from tests.support.attacks.ballots import BALLOT_ATTACKS
from tests.support.attacks.base import Attack as Attack
from tests.support.attacks.codes import CODE_ATTACKS
from tests.support.attacks.committee import COMMITTEE_ATTACKS
from tests.support.attacks.corrections import CORRECTION_ATTACKS
from tests.support.attacks.count import COUNT_ATTACKS
from tests.support.attacks.epochs import EPOCH_ATTACKS
from tests.support.attacks.file import FILE as FILE
from tests.support.attacks.forks import FORK_ATTACKS
from tests.support.attacks.guests import GUEST_ATTACKS
from tests.support.attacks.meetings import MEETING_ATTACKS
from tests.support.attacks.members import MEMBERS
from tests.support.attacks.mixnet import MIXNET_ATTACKS
from tests.support.attacks.named import NAMED_ATTACKS
from tests.support.attacks.next_vote import NEXT_VOTE_ATTACKS
from tests.support.attacks.outside import OUTSIDE as OUTSIDE
from tests.support.attacks.paper import PAPER_ATTACKS
from tests.support.attacks.pauses import PAUSE_ATTACKS
from tests.support.attacks.proxies import PROXY_ATTACKS
from tests.support.attacks.rounds import ROUND_ATTACKS
from tests.support.attacks.rulings import RULING_ATTACKS
from tests.support.attacks.shares import SHARE_ATTACKS
from tests.support.attacks.signed import SIGNED_ATTACKS
from tests.support.attacks.silent import SILENT as SILENT
from tests.support.attacks.verdicts import VERDICT_ATTACKS
from tests.support.attacks.voters import VOTER_ATTACKS
from tests.support.attacks.waiting import WAITING_ATTACKS
from tests.support.attacks.weak import WEAK_ATTACKS

INSIDER: dict[str, Attack] = MEMBERS | WEAK_ATTACKS | VOTER_ATTACKS | BALLOT_ATTACKS | EPOCH_ATTACKS
INSIDER |= COUNT_ATTACKS | ATTESTED_ATTACKS | SIGNED_ATTACKS | VERDICT_ATTACKS | SHARE_ATTACKS
INSIDER |= COMMITTEE_ATTACKS | MEETING_ATTACKS | GUEST_ATTACKS
INSIDER |= API_KEY_ATTACKS | CORRECTION_ATTACKS
INSIDER |= CODE_ATTACKS | PROXY_ATTACKS | ACT_ATTACKS
INSIDER |= PAPER_ATTACKS
INSIDER |= MIXNET_ATTACKS
INSIDER |= WAITING_ATTACKS | NEXT_VOTE_ATTACKS
INSIDER |= NAMED_ATTACKS
INSIDER |= RULING_ATTACKS | ROUND_ATTACKS
INSIDER |= FORK_ATTACKS | PAUSE_ATTACKS
ATTACKS: dict[str, Attack] = FILE | INSIDER
