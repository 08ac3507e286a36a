"""How the reference at `/api` is arranged: the routes of the tour in their order, then the others by topic.

Generated clients name their classes after an operation's tag, so the tags stay as they are and the sections are an
extension of the document.
"""

import re
from collections.abc import Sequence
from typing import TypedDict

from ..plumbing.describe import Operation

TOUR = (
    *("register", "verifyCode", "login", "me", "draftElection", "addToRoll", "openElection", "election"),
    *("issueCredential", "cast", "closeElection", "results"),
)
TOPICS = {
    "Accounts": "auth",
    "Other ways to sign in": "provider voting-code personal-link trustee-link",
    "Roles and API keys": "roles users api-keys",
    "Elections": "elections review",
    "The roll": "roll codes registrars",
    "Mail": "mail result-mail reminders",
    "The committee": "committee tellers acts retention hand-over unfinished-elections",
    "Nominations": "nominations nominations/mail",
    "Corrections": "start back-to-draft deadline notice withdraw statement give-up reissue cancel resume vote-again",
    "Ballots": "votes keepsake unrecorded-credential signed-in-ballot board ballots named-votes",
    "Proxies": "proxy proxies proxy-holder motions",
    "Paper and raised hands": "paper without-phone",
    "Trustees and the mix-net": "trustees trustee-key mixnet",
    "Results and minutes": "count rulings second-round ballot-file turnout minutes remarks",
    "Tidying up": "archive erasure deleted-drafts",
    "Meetings": "meetings",
    "A meeting's agenda": "meetings/votes agenda items notes debate annul repeat",
    "Attendance": "attendance guests exclusions",
    "The ledger": "ledger",
    "Diagnosis": "_diag _diag/mail",
    "The server": "",
}
"""A path belongs to the topic that lists its first two fixed segments, or else its second, or else its first."""
_TOPIC_OF = {segment: topic for topic, segments in TOPICS.items() for segment in segments.split()}


class Section(TypedDict):
    name: str
    operations: list[str]


def sections(operations: Sequence[Operation]) -> list[Section]:
    """Each operation's id is in exactly one."""
    members: dict[str, list[str]] = {"Start here": list(TOUR)} | {topic: [] for topic in TOPICS}
    for operation in operations:
        if operation.id not in TOUR:
            members[_topic(operation.path)].append(operation.id)
    return [Section(name=name, operations=ids) for name, ids in members.items()]


def _topic(path: str) -> str:
    segments = re.findall(r"/([^/{]+)", path)[1:3]
    candidates = "/".join(segments), *reversed(segments)
    return next((_TOPIC_OF[name] for name in candidates if name in _TOPIC_OF), "The server")
