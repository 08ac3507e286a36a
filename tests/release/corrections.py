"""The answers that today's server deliberately gives differently from an earlier release, each with its reason."""

import re
from typing import NamedTuple


class Correction(NamedTuple):
    """`request` is a pattern that is searched for in a request's name, and `field` must match a field's whole path."""

    releases: str
    reason: str
    request: str
    field: str


CORRECTIONS = [
    Correction("0.3.0", "The invitation is worded better.", "/mail/preview", r"body\.(text|html)"),
    Correction(
        "0.3.0",
        "Figures about secrecy count the people who took part, and not ballots or the roll.",
        "",
        r".*\.(exposed|alone|alike)",
    ),
    Correction(
        "0.3.0",
        '"Who did what" left out paper ballots and withdrawals.',
        "^(proxies and paper|unused groups|corrections),.*/acts",
        r"body\.acts",
    ),
    Correction(
        "0.3.0",
        "Ballots showed groups that no question uses, which gave votes away. Their keys and totals are merged.",
        "^unused groups",
        r".*\.(definition\.(numbered|registrars|meeting\.members)|keys_\w+|classes|groups|batches\.\d\.group)",
    ),
    Correction(
        "0.3.0",
        "`tally.registrars` has one total for each merged class.",
        "^unused groups",
        r".*\.tally\.registrars",
    ),
    Correction(
        "0.3.0",
        "Where the client may choose among several keys by `group`, it gets the merged group.",
        "^unused groups (with weights.*as a voter|in a meeting.*as a voter: GET /api/meetings)",
        r".*\.group",
    ),
    Correction(
        "0.3.0",
        "A similar name at the same address, without a number, could get a second vote. It needs `distinct`.",
        "^namesakes without numbers",
        r"body\.(accepted|refused|roll_size)",
    ),
    Correction(
        "0.4.0",
        "Members with different numbers were taken for one person.",
        "^namesakes with numbers",
        r"status|refusal|body\.(accepted|refused|roll_size)",
    ),
    Correction(
        "0.4.0",
        "A meeting's vote had lost the listed groups.",
        "^unused groups in a meeting",
        r"body(\.voters\.\d)?\.group",
    ),
    Correction(
        "0.4.0",
        "The minutes called a ballot secret although few voters or small batches of paper could give votes away.",
        "counted.*/minutes",
        r"body\.body\.3\.facts\.3\.1",
    ),
    Correction(
        "0.4.0",
        "The minutes state the number of ticks, and call first preferences by their name.",
        "^(every method|nominations), counted.*/minutes",
        r"body\.body\.(15\.text|\d+\.columns\.1\.label)",
    ),
    Correction(
        "0.4.0",
        "Where a member can have a ballot in several groups, the minutes count ballots.",
        "^weights and groups, counted.*/minutes",
        r"body\.body\.3\.facts\.2\.0",
    ),
    Correction(
        "0.4.0",
        "The minutes number an unopposed position like any other.",
        "^nominations, counted.*/minutes",
        r"body\.body\.1\.rows\.1\.0",
    ),
    Correction(
        "0.4.0",
        "The minutes spoke of an open vote as if it were over, and of a corrected address as of another voter.",
        "^(every method|proxies and paper|unused groups|late voters), open.*/minutes",
        r"body\.body\.(1\.rows\.\d\.2|\d+\.text)|minutes\.verdicts",
    ),
    Correction(
        "0.4.0",
        "The minutes count the members who voted by proxy, because a show of hands has no ballots.",
        "^proxies and paper.*/minutes",
        r"body\.body\.3\.facts\.[12]\.1",
    ),
    Correction(
        "0.4.0",
        'The minutes gave "Nobody is elected" as the verdict of an open tie, and of a round that another followed.',
        "^(rulings, counted|second round, (second round counted|first round afterwards)).*/minutes",
        r"minutes\.verdicts",
    ),
    Correction("0.4.0", "The minutes' annexes are rearranged.", "/elections/{}/minutes", r"body\.annexes.*"),
    Correction(
        "0.4.0",
        "The minutes word ties, limits and further rounds as the pages do.",
        "^(rulings|second round|two drafts).*/minutes",
        r"body\.body.*",
    ),
    Correction(
        "0.4.0",
        "A call for nominations amends the draft, which gets its contests.",
        "^nominations.*/acts",
        r"body\.acts",
    ),
    Correction("0.4.0", "A second draft of a round was refused.", "^two drafts.*/second-round #2", "status|refusal"),
    Correction(
        "0.4.0 0.5.0",
        "The minutes are reworded and rearranged. `minutes.py` still requires their verdicts, names and figures.",
        "/elections/{}/minutes",
        r"body\.(body|annexes).*",
    ),
    Correction(
        "0.4.0 0.5.0",
        "A result's mail omitted its annulment, majority, quorum and next step.",
        "counted.*/mail/preview",
        r"body\.(text|html)",
    ),
    Correction(
        "0.5.0",
        "A correction was made from the ballot, and lost its contests with their rules and people.",
        "^(corrected nominations|declared elected)",
        r"body\.(question_ids|contests\..*)",
    ),
    Correction(
        "0.5.0",
        "Under two spellings, somebody could be unopposed for one office and win another.",
        "^declared twice.*/open",
        "status|body",
    ),
    Correction(
        "0.5.0",
        "A Yes/No vote ignored its position's majority, and a later office cannot wait for that majority's next round.",
        "^office that cannot wait.*/open",
        "status|body",
    ),
    Correction(
        "0.5.0",
        "A meeting's votes took two spellings of a name for two people.",
        "^two spellings.*/open",
        "status|body",
    ),
    Correction(
        "0.5.0",
        "A changed name that could be either person could win a second office.",
        "^typed over.*/reissue",
        "status|body",
    ),
    Correction("0.5.0", "An unopposed position lost its term.", "^between rounds", r".*\.unopposed\.0\.position"),
    Correction(
        "0.5.0",
        "A further round with another majority lost the base of the first one.",
        "^base of a majority",
        r"body\.round_changes\.0\.0\.after",
    ),
    Correction(
        "0.5.0",
        "A third round undid the corrections to the second one's roll.",
        "^third round",
        r".*\.(roll_size|roll\.size|roll|voters|alike)",
    ),
    Correction(
        "0.5.0", "A copy lost its vacant positions.", "^copied vacancy", r"body\.(vacancies|contests|unopposed)"
    ),
    Correction(
        "0.5.0",
        "A correction lost the rule for the unopposed. It needs no vote if withdrawals have left only them.",
        "^emptied ballot.*/reissue",
        r"body\.(status|questions|question_ids|contests|unopposed|eid|definition|opened_at|withdrawn)",
    ),
    Correction(
        "0.5.0",
        "By amending a further round, a `limited` key could change who votes in it.",
        "^limited key",
        r"status|body|.*\.description",
    ),
]


def correction_for(release, difference):
    for correction in CORRECTIONS:
        applies = release in correction.releases.split() and re.search(correction.request, difference.request)
        if applies and re.fullmatch(correction.field, difference.field):
            return correction
    return None
