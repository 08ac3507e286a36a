"""Sorts the events into the groups that the filter of `/log/` offers. `make generate` writes the result."""

from ballot.voting.events import KINDS
from ballot.voting.readable import MEANINGS

GROUPS = {
    "preparation": """
        drafts attachments committee succession nominations
        roll removal_reasons voting_codes lost_code_file proxies instructions named_holder
        trustees trustee_keys enrolling key_making TrusteeKeyDropped
    """,
    "voting": """
        opening rounds RollListed casting paper closing EpochEnded pausing resumed
        corrections withdrawals held_withdrawals statements reissuing
    """,
    "result": """
        board publishing release counting count count_gate TallyAttested
        lost_keys giving_up ending annulment rulings remarks ElectionConcluded
    """,
    "meetings": """
        meetings agenda adjournment sittings roll_call guests exclusions retraction tellers unopposed projector_link
    """,
    "mail": "mail reminders nomination_mail",
    "records": "audience retention erasing erasing_voters NominationsErased VotersKept ArchiveChanged",
    "servers": "nodes labelling forks accounts api_keys second_step TrusteeKeyOffered IdentityKeyEnrolled BrandingSet",
}
"""The topics of each group, and single kinds and meanings. An event that is not named goes with its topic."""

_GROUP_OF = {name: group for group, names in GROUPS.items() for name in names.split()}


def topic_of(kind: str) -> str:
    """Names the module that declares a kind. Ballot schemes share these names, such as `casting`."""
    return KINDS[kind].__module__.rpartition(".")[2]


def group_of(name: str) -> str:
    """Finds the group of a kind or a meaning. Raises LookupError."""
    topic = topic_of(name) if name in KINDS else name
    group = _GROUP_OF.get(name) or _GROUP_OF.get(topic)
    if group is None:
        raise LookupError(f"{name} is in no group: add {topic} to GROUPS in scripts/event_groups.py")
    return group


def grouped_events() -> dict[str, list[str]]:
    """Lists the kinds and meanings of each group."""
    names = sorted([*KINDS, *MEANINGS.values()])
    return {group: [name for name in names if group_of(name) == group] for group in GROUPS}
