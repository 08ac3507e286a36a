"""Contests and outcomes that several tests of drafts begin with."""

from tests.support.drafting import EMPLOYER, contest, employee

EMPLOYERS = {"Ada": "Acme", "Bo": "Birch", "Cy": "Cedar", "Di": "Dale"}
TIE = {"Bo": 3, "Cy": 3, "Di": 3}
CHAIR = contest("Chair", "Ada", "Bo", rules={"ties": "open"})
TREASURER = contest("Treasurer", "Lea Roth", unopposed=True)


def motion(text):
    return {"contests": [contest(text, "Yes", "No", method="motion")]}


async def tied_board(committee, *others, is_nominated=False, **rules):
    """Ada is elected, and the next three are tied for two seats."""
    staff = [*(employee(name, employer) for name, employer in EMPLOYERS.items()), *others]
    rules |= {"seats": 3, "ties": "open"}
    if is_nominated:
        board = contest("Board", rules=rules, nominations={"details": [EMPLOYER]})
        first = await committee.draft(EMPLOYERS, contests=[board])
        await first.nominate([staff])
    else:
        first = await committee.draft(contests=[contest("Board", *staff, rules=rules, details=[EMPLOYER])])
    await first.open()
    await first.count({"Ada": 7} | TIE)
    return first


async def held(vote, *totals):
    await vote.open()
    return await vote.count(*totals)


async def declined(vote, question, name):
    await vote.post("/rulings", question=question, kind="declined", candidates=[name], reason="In the hall.")
