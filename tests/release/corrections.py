"""The answers that today's server deliberately gives differently from an earlier release, each with its reason."""

import re
from typing import Any, NamedTuple

from .differences import MISSING, agree
from .expectations import accepted, any_text, contests_are, is_expected, one_of, refused, reworded, with_acts
from .minutes import are_minutes


class Correction(NamedTuple):
    """`request` is a pattern that is searched for in a request's name.

    `expected` maps patterns for the whole path of a field to what it holds today: see `expectations.py`.
    """

    releases: str
    reason: str
    request: str
    expected: dict[str, Any]


def named(*names):
    return [{"name": name} for name in names]


def new_in_minutes(releases, reason, *sentences):
    """The `sentences` are patterns, without their full stops."""
    return Correction(releases, reason, "/elections/{}/minutes", {r"minutes\.wording": any_text(*sentences)})


def keeps_every_figure(difference):
    """Tells whether each lost row has only gained a share, or has become a sentence about the ballots."""
    text = str(difference.answer)

    def is_kept(label, figure):
        wording = "[Vv]alid ballots" if label == "Valid" else re.escape(label)
        wording += "|[Vv]alid ballots" if label == "Total" else ""
        has_row = any(row[:2] == (label, figure) for row in difference.today)
        return has_row or re.search(rf"({wording}): {re.escape(figure)}\.(?!\d)", text)

    return all(len(row) == 2 and is_kept(*row) for row in difference.earlier)


def loses_only_paper_remarks(difference):
    """The statement that nobody can verify the papers has to stay, in its new words."""
    if not (isinstance(difference.earlier, list) and isinstance(difference.today, list)):
        return False
    earlier = [statement for statement in difference.earlier if statement["topic"] != "paper"]
    return len(earlier) == len(difference.today) and all(
        today["key"] == "charts.paper.ballots" if before["key"] == "charts.paper" else agree(before, today)
        for before, today in zip(earlier, difference.today, strict=True)
    )


def states_only_the_reason(difference):
    """Tells whether the field belongs to a statement that gives the reason for a departure."""
    if not (statements := difference.answer.get("body", {}).get("statements")):
        return False
    subject, place = map(int, difference.field.split(".")[2:4])
    statement = statements[subject][place]
    return statement["key"] == "ruling.reason" and any(
        reason in statement["text"] for reason in ("By letter.", "As announced.")
    )


MOMENT = r"\d+ \w+ \d+, <time> UTC"
INVITATION = {
    "vote in: (.*)</p>": r"vote on “\1”.</p>",
    "vote in: (.*)": r"vote on “\1”.",
    "e-mail": "email",
    "http://<id>/vote/#<id></small>": "<id></small>",
}
WHY_A_ROUND = "The last round did not settle “Chair”. The choice is now between Ada and Bo."
BOX = '<p dir="auto" style="padding:8px 16px;border:1px solid #bbb;border-radius:8px">'
INVITATION_TO_A_ROUND = {"(”.</p>\n)": rf"\1{BOX}{WHY_A_ROUND}</p>\n", "(”.\n\n)": rf"\1{WHY_A_ROUND}\n\n"}
SECRECY_FIGURES = {
    "weights and groups": {"exposed": 3, "alone": 3},
    "proxies and paper": {"exposed": 2, "alone": 2, "alike": 1},
    "corrections": {"exposed": 0, "alone": 0},
    "(trustees|voting codes|second round)": {"exposed": 1, "alone": 1},
    "mixnet": {"exposed": 3},
    "unused groups": {"exposed": 2, "alone": 0, "alike": 4},
    "unused groups with weights": {"alone": 1, "alike": 2},
    "unused groups in a meeting, counted": {"alone": 0, "alike": 3},
    "unused groups in a meeting, (running|ended)": {"alone": 0, "alike": 4},
    "two drafts of a round": {"exposed": 2},
}
MERGED = "Ballots showed groups that no question uses, which gave votes away. Their keys and totals are merged."
KEYS = r"body\.(keys_wanted|keys_ready|classes)"
NOT_COUNTED = "This vote has not been counted"
LOST_CONTESTS = "A correction was made from the ballot, and lost its contests with their rules and people."


CORRECTIONS = [
    Correction(
        "0.3.0", "The invitation is worded better.", "/mail/preview", {r"body\.(text|html)": reworded(INVITATION)}
    ),
    *(
        Correction(
            "0.3.0",
            "Figures about secrecy count the people who took part, and not ballots or the roll.",
            f"^{step}[,:]",
            {rf".*\.{name}": figure for name, figure in figures.items()},
        )
        for step, figures in SECRECY_FIGURES.items()
    ),
    Correction(
        "0.3.0",
        '"Who did what" left out paper ballots and withdrawals.',
        "^(proxies and paper|unused groups|corrections),.*/acts",
        {r"body\.acts": with_acts("PaperVotersTicked", "PaperBallotsEntered", "CandidateWithdrawn")},
    ),
    Correction(
        "0.3.0",
        MERGED,
        "^unused groups( in a meeting)?[,:]",
        {
            r".*\.definition\.numbered": MISSING,
            r".*\.definition\.registrars": [{"n": "<id>", "weight": 1}],
            KEYS: 1,
        },
    ),
    Correction("0.3.0", MERGED, "^unused groups[,:]", {r".*\.batches\.\d\.group": "", r"body\.tally\.registrars": [2]}),
    Correction(
        "0.3.0",
        MERGED,
        "^unused groups with weights",
        {
            r".*\.definition\.registrars": [{"group": "A", "n": "<id>", "weight": 1}, {"n": "<id>", "weight": 2}],
            KEYS: 2,
            r"body\.tally\.registrars": [1, 2],
        },
    ),
    Correction(
        "0.3.0",
        MERGED,
        "^unused groups in a meeting",
        {
            r".*\.definition\.meeting\.members": [{"decimals": 0, "group": "", "voters": 4, "weight": 1}],
            r"body\.groups": one_of([], [{"name": "", "voters": 3, "questions": 1}]),
            r"body\.tally\.registrars": [3],
            r"body\.held\.0\.results\.tally\.registrars": MISSING,
        },
    ),
    Correction(
        "0.3.0",
        "Where the client may choose among several keys by `group`, it gets the merged group.",
        "^unused groups (with weights.*as a voter|in a meeting.*as a voter: GET /api/meetings)",
        {r".*\.group": ""},
    ),
    Correction(
        "0.3.0",
        "A similar name at the same address, without a number, could get a second vote. It needs `distinct`.",
        "^namesakes without numbers",
        {r"body\.(accepted|roll_size)": 1, r"body\.refused": [{"line": 2, "cause": "alike"}]},
    ),
    Correction(
        "0.3.0",
        "The invitation to a further round did not say why it is held.",
        "^second round, second round counted.*/mail/preview",
        {r"body\.(text|html)": reworded(INVITATION | INVITATION_TO_A_ROUND)},
    ),
    Correction(
        "0.4.0",
        "Members with different numbers were taken for one person.",
        "^namesakes with numbers.*/roll #",
        {r"body\.accepted": 1, r"body\.refused": [], r"body\.roll_size": 7},
    ),
    Correction(
        "0.4.0",
        "Members with different numbers were taken for one person.",
        "^namesakes with numbers.*/roll/changes",
        accepted(200),
    ),
    Correction(
        "0.4.0",
        "A meeting's vote had lost the listed groups.",
        "^unused groups in a meeting",
        {r"body(\.voters\.[01])?\.group": "A", r"body\.voters\.2\.group": "B"},
    ),
    Correction(
        "0.4.0",
        "A call for nominations amends the draft, which gets its contests.",
        "^nominations.*/acts",
        {r"body\.acts": with_acts("ElectionAmended")},
    ),
    Correction(
        "0.4.0",
        "A second draft of a round was refused.",
        "^two drafts.*/second-round #2",
        accepted(201, status="draft"),
    ),
    Correction(
        "0.4.0",
        "The minutes spoke of an open vote as if it were over.",
        "^(every method|proxies and paper|unused groups|late voters), open.*/minutes",
        {
            r"minutes\.verdicts": one_of([(0, NOT_COUNTED)], [(number, NOT_COUNTED) for number in range(10)]),
            r"minutes\.wording": NOT_COUNTED,
        },
    ),
    Correction(
        "0.4.0",
        'The minutes gave "Nobody is elected" as the verdict of an open tie.',
        "^rulings, counted.*/minutes",
        {r"minutes\.verdicts": [(1, "Not decided yet: the votes are tied")]},
    ),
    Correction(
        "0.4.0",
        'The minutes gave "Nobody is elected" as the verdict of a round that another followed.',
        "^second round, (second round counted|first round afterwards).*/minutes",
        {r"minutes\.verdicts": [(0, "Bo is elected")]},
    ),
    new_in_minutes(
        "0.4.0",
        "The minutes called a ballot secret although few voters or small batches of paper could give votes away.",
        "1 ballot was not secret, because it can be traced to its voter",
        "[23] ballots were not secret, because each can be traced to its voter",
        "[23] ballots may not have been secret, because for each there are fewer than five voters who could have "
        "cast it",
    ),
    new_in_minutes(
        "0.4.0",
        "The minutes say what they count, number an unopposed position, and take a corrected address for no new voter.",
        *("First preferences", "1 member voted by proxy", "2"),
        "One key, held by: (Ada|Tess)",
        r"\d+ \w+ \d+, <time> UTC: Entries on the list of voters that were corrected or replaced: 1",
    ),
    new_in_minutes(
        "0.4.0",
        "The minutes word ties, limits and further rounds as the pages do.",
        *("Not decided yet: the votes are tied", "Tied: (Ada and Bo|Di and Ed|Ed and Di)"),
        "This result takes account of a ruling after the count",
        "Before the ruling on Ada, the seats had gone to Ada and Cy",
        *(r"Seats for Acme \(Ada, Bo\): at most 1", "Bo was passed over, because “Acme” may have no more seats"),
        *("The first round", "A further round followed"),
        *("One seat, by majority vote", "In this round, the most votes won"),
    ),
    Correction(
        "0.4.0 0.5.0 0.6.0",
        "The minutes are rearranged. `minutes.py` requires their verdicts, names and figures, and finds new sentences.",
        "/elections/{}/minutes",
        {r"body\.(body|annexes).*": are_minutes},
    ),
    new_in_minutes(
        "0.4.0 0.5.0",
        "The minutes tell shares from votes, and state what a majority needed.",
        *("Shares", "Shares of all voters", "6", "Of [457]", r"Of these, 2 voted on paper \(shares: 3\)"),
        *(r"(60%|66\.7%|75% of the shares) voted in favour", "By heads: 1 in favour, 1 against", "Needed: 2"),
        r"Quota: about 1\.667",
    ),
    new_in_minutes(
        "0.4.0 0.5.0",
        "The minutes say whom a vote trusts, and whether paper could have changed it.",
        "This vote trusts whoever runs the servers to keep the ballots secret, and to see that only members vote",
        "This vote trusts whoever runs the servers to keep the ballots private until the count",
        "This vote trusts whoever runs the servers and whoever made the codes to keep the ballots secret",
        "For its secrecy, this vote relies on the key holder, and on the servers giving everybody genuine pages "
        "and data",
        "It relies on whoever (made the codes|runs the servers) to see that only members vote",
        "What this means: http://<id>/help/guide/limits",
    ),
    new_in_minutes(
        "0.4.0 0.5.0",
        "The minutes list the nominations, state the rule for offices and the next step, and name their annexes.",
        *("Nominations", "Position", "Accepted", "Rejected", "Withdrawn", "Ann Berg, John Smith", "Eva Lund"),
        *("Offices", "Nobody can hold two offices; the earlier question comes first"),
        "The rules call for a runoff between Ada and Bo",
        "The tie will be settled next, for example by a casting vote",
        "Annex: (who voted how|other counts and earlier results)",
    ),
    new_in_minutes(
        "0.4.0 0.5.0 0.6.0",
        "The minutes begin with a paragraph, mark the elected, say why somebody has a seat, and include the papers.",
        rf"(The first round \N{{EN DASH}} )?Voting (opened on {MOMENT}|was open from {MOMENT} to {MOMENT})",
        r"(The turnout was|Ballots cast:) \d of \d \([\d.]+%\)",
        *("The count", "(One seat|2 seats), won by the most votes", "Each voter had up to 2 votes"),
        *("Elected", "Declined", "Passed over", "Took a vacant seat"),
        "Cy has a seat because “Acme” could have no more seats when they were given",
        *("On paper", "They were counted, and are enough to decide the outcome"),
        r"The figures include the paper ballots, which were entered by organiser@example\.org",
    ),
    new_in_minutes(
        "0.4.0 0.5.0 0.6.0",
        "The minutes have plainer headings, mark the winner of a ruling, and give one table with shares for ticks.",
        *("How to check the count", "Candidate", "Option", "Elected by ruling"),
        *(r"(Valid ballots|Shares on valid ballots|Blank|Spoilt|Total): \d+", r"(Share of|Of) \d+", r"[\d.]+%"),
    ),
    Correction(
        "0.4.0 0.5.0 0.6.0",
        "The minutes had a second table for the valid ballots, and no shares for several ticks.",
        "/elections/{}/minutes",
        {r"minutes\.counts": keeps_every_figure},
    ),
    Correction(
        "0.6.0",
        'A result called ballots with several ticks or ranks "votes".',
        "/elections/{}/(results|rulings)",
        {
            r"body\.statements\.\d+\.\d+\.key": reworded({r"^charts\.counted$": "charts.counted.ballots"}),
            r"body\.statements\.\d+\.\d+\.text": reworded({r"vote(s?) counted": r"ballot\1 counted"}),
        },
    ),
    Correction(
        "0.6.0",
        "Under every question, a result warned of paper ballots as if they had been left out.",
        "^(proxies and paper|paper and proxies|unconfirmed paper|unused groups), counted.*/results",
        {r"body\.statements\.0": loses_only_paper_remarks},
    ),
    Correction(
        "0.4.0 0.5.0",
        "The invitation to a further round did not say why it is held.",
        "^second round, second round counted.*/mail/preview",
        {r"body\.(text|html)": reworded(INVITATION_TO_A_ROUND)},
    ),
    Correction(
        "0.5.0",
        LOST_CONTESTS,
        "^declared elected",
        {
            r"body\.question_ids": [{"contest": "c3", "candidates": ["k1", "k2"], "nominee": ""}],
            r"body\.contests\..*": contests_are(
                {
                    "text": "Board",
                    "candidates": named("Ann Berg", "John Smith"),
                    "rules": {"seats": 2},
                    "unopposed": True,
                },
                {"text": "Auditor", "candidates": named("Eva Lund"), "unopposed": True},
                {"text": "Chair", "candidates": [{"name": "Ada", "id": "k1"}, {"name": "Bo", "id": "k2"}]},
            ),
        },
    ),
    Correction(
        "0.5.0",
        LOST_CONTESTS,
        "^corrected nominations",
        {
            r"body\.question_ids": [
                {"contest": "c1", "candidates": ["<id>", "<id>"], "nominee": ""},
                {"contest": "c2", "candidates": [], "nominee": "<id>"},
            ],
            r"body\.contests\.0\.candidates\.[01]\.id": "<id>",
            r"body\.contests\.1\.text": "Treasurer",
            r"body\.contests\.1\.method": "plurality",
            r"body\.contests\.1\.candidates": named("Eva Lund"),
            r"body\.contests\.1\.nominee": MISSING,
        },
    ),
    Correction(
        "0.5.0",
        "Under two spellings, somebody could be unopposed for one office and win another.",
        "^declared twice.*/open",
        refused(422, "BadDefinition", "unopposed_with_other_office"),
    ),
    Correction(
        "0.5.0",
        "A Yes/No vote ignored its position's majority, and a later office cannot wait for that majority's next round.",
        "^office that cannot wait.*/open",
        refused(422, "BadDefinition", "office_cannot_wait"),
    ),
    Correction(
        "0.5.0",
        "A meeting's votes took two spellings of a name for two people.",
        "^two spellings.*/open",
        refused(422, "BadDefinition", "two_spellings"),
    ),
    Correction(
        "0.5.0",
        "A changed name that could be either person could win a second office.",
        "^typed over.*/reissue",
        refused(422, "BadDefinition", "unclear_person"),
    ),
    Correction(
        "0.5.0",
        "An unopposed position lost its term.",
        "^between rounds",
        {r".*\.unopposed\.0\.position": "Auditors (2 years)"},
    ),
    Correction(
        "0.5.0",
        "A further round with another majority lost the base of the first one.",
        "^base of a majority",
        {r"body\.round_changes\.0\.0\.after": ["needs: >1/3", "of: roll"]},
    ),
    Correction(
        "0.5.0",
        "A third round undid the corrections to the second one's roll.",
        "^third round",
        {r".*\.(roll_size|roll\.size|roll|voters|alike)": 3},
    ),
    Correction(
        "0.5.0",
        "A copy lost its vacant positions.",
        "^copied vacancy",
        {
            r"body\.vacancies": [{"position": "Auditor", "seats": 1}],
            r"body\.contests": [
                {"text": "Chair", "candidates": named("Ada", "Bo")},
                {"text": "Auditor", "unopposed": True},
            ],
            r"body\.unopposed": [{"position": "Auditor", "names": [], "decision": {"seats": [], "open_seats": 1}}],
        },
    ),
    Correction(
        "0.5.0",
        "A correction lost the rule for the unopposed. It needs no vote if withdrawals have left only them.",
        "^emptied ballot.*/reissue",
        {
            r"body\.status": "draft",
            r"body\.(questions|question_ids|withdrawn)": [],
            r"body\.(eid|definition|opened_at)": None,
            r"body\.unopposed": [{"position": "Chair", "names": ["John Smith"]}],
            r"body\.contests": [{"text": "Chair", "candidates": named("John Smith"), "if_unopposed": "elected"}],
        },
    ),
    Correction(
        "0.5.0",
        "By allowing late voters in a further round, a `limited` key could change who votes in it.",
        "^limited key: PATCH .* #2",
        refused(403, "OutOfScope"),
    ),
    Correction(
        "0.5.0 0.6.0",
        "A further round's ballot lost the term that a request left out, although its winner got that term.",
        "^runoff without term",
        {r"body\.round_changes\.0\.0\.before": ["ties: open"]},
    ),
    Correction(
        "0.5.0 0.6.0",
        "A repeated Yes/No vote could elect somebody whom its question did not name.",
        "^other nominee.*/open",
        refused(422, "BadDefinition", "nominee_not_named"),
    ),
    Correction(
        "0.5.0 0.6.0",
        "A new candidate got the id of a deleted one, and with it her reserved seat.",
        "^replaced candidate: PATCH",
        refused(422, "BadDefinition", "unknown_candidate_id"),
    ),
    Correction(
        "0.6.0",
        "A further round that left out its term was refused.",
        "^runoff without term.*/open",
        accepted(200, status="open"),
    ),
    Correction(
        "0.6.0",
        "A `limited` key could not set a further round's deadline or description.",
        "^limited key: PATCH .* #1",
        accepted(200, description="By a script.", closes_at="<time>"),
    ),
    Correction(
        "0.4.0 0.5.0 0.6.0 0.7.0",
        "The minutes said that the organiser took a vote back to a draft, although a restore can do so too.",
        "^corrections, cancelled.*/minutes",
        {
            r"body\.body\.\d+\.text": reworded({"The organiser reopened the draft": "The vote went back to a draft"}),
            r"minutes\.wording": any_text(f"{MOMENT}: The vote went back to a draft before voting began"),
        },
    ),
    Correction(
        "0.6.0 0.7.0",
        "A departure was stated a second time with its reason. That statement now has only the reason.",
        "/elections/{}/(results|rulings)",
        {r"body\.statements\.\d+\.\d+\.(key|text|more|values\.(names|chosen))": states_only_the_reason},
    ),
]


def correction_for(release, difference):
    """Returns the correction that expects today's value, or None."""
    for correction in CORRECTIONS:
        if release in correction.releases.split() and re.search(correction.request, difference.request):
            for field, expectation in correction.expected.items():
                if re.fullmatch(field, difference.field) and is_expected(expectation, difference):
                    return correction
    return None
