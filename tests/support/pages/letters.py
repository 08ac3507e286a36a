"""Letters with voting codes, and how a voter enters one."""

from ballot.client.code_file import CodeHolder, new_code_file, new_voter_id
from ballot.client.issuing import Issuer
from ballot.people.code_letters import CodeLetter, LetterBatch
from ballot.voting import codes
from ballot.voting.codes import Link, write_link

ISSUER = Issuer(new_code_file(bytes(16)), bytes(16), "both")
ELECTION = {
    "title": "Board </script><b>2027",
    "organised_by": "Rowing club Blue Heron",
    "contact": "sue@example.org",
    "language": "en",
    "status": "scheduled",
    "opens_at": "2027-06-01T08:00:00Z",
    "closes_at": "2027-06-18T22:30:00Z",
    "time_zone": "Europe/Berlin",
    "way": "both",
}
LONGEST = {name: ("Wassersport Hamburg " * 10).strip() for name in ("title", "organised_by", "contact")}
OUTSIDE = """() => [...document.querySelectorAll("article")].flatMap((sheet) => {
    const [paper, head, address, text] = [sheet, ...sheet.children].map((part) => part.getBoundingClientRect());
    const mm = (pixels) => (pixels * 25.4) / 96;
    const isWide = [...sheet.querySelectorAll(".letter-key")].some((key) => key.scrollWidth > key.clientWidth);
    const fits = head.bottom < address.top && mm(address.height) < 29 && mm(paper.bottom - text.bottom) > 10;
    return fits && !isWide ? [] : [sheet.textContent];
})"""


def letter(kind="invitation", name="Zoë Berg", postal="Am Kai 1\n24103 Kiel", number="007"):
    code = ISSUER.issue(CodeHolder(voter=new_voter_id())).code
    link = write_link("https://vote.example.org", Link(bytes(16), code, ISSUER.fingerprint))
    return CodeLetter(kind, number, name, "zoe@example.org", postal, code, link)


def batch(*letters, **election):
    return LetterBatch(ELECTION | election, ISSUER.fingerprint, letters)


def code_of(election, place, way="code", issue=1):
    made_by = codes.fingerprint(election.key.public, way)
    return codes.make_code(election.seed, election.id, election.voters[place], issue, made_by)


def link_of(election, place, way="code", issue=1):
    link = codes.Link(election.id, code_of(election, place, way, issue), codes.fingerprint(election.key.public, way))
    return codes.write_link("", link)


def short_id(member):
    return "#" + member.replace("-", "").replace("_", "")[:5].upper()


async def typed(page, code):
    await page.fill("#voting-code", code)
    await page.press("#voting-code", "Enter")
