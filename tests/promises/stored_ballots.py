"""More for `stored.py`: elections that wait for a voter, a trustee, a second organiser or their start.

Unless a case says otherwise, `early`, `holder` and `late` have one vote each. The key files and the code file have the
tests' usual password.
"""

from datetime import UTC, datetime

from ballot.client.code_file import CodeHolder, new_code_file, new_voter_id, save_code_file
from ballot.client.code_keeper import CodeKeeper
from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from ballot.schemes.blind.client.trustee import Trustee
from ballot.schemes.blind.commands.trustee_key import make_key, read_key
from ballot.schemes.mixnet.client.key_file import make_trustee_file, read_trustee_file
from ballot.schemes.mixnet.client.trustee import MixTrustee
from ballot.voting.definitions.question import Question
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from tests.promises.cases import FAR_AWAY, VOTERS
from tests.support.drafting import Vote
from tests.support.mix_town import make_keys
from tests.support.town import PASSWORD
from tests.support.waiting import PATIENCE_S

CHAIR = Question("Chair", "plurality", ["Ada", "Bo"], 1)
ADA, BO = range(2)
ROLL = [f"{name}@example.org" for name in VOTERS]
SCHEMES = ("blind", "open", "mixnet")
TRUSTEES = ("tess", "kim")
REMINDER = datetime(2098, 6, 1, tzinfo=UTC)


async def _draft(cases, title, roll=ROLL, **fields):
    election = await cases.town.organiser.draft(title, [CHAIR], **fields)
    await cases.town.organiser.upload_roll(election, roll)
    cases[title] = Vote(cases.committee, b64(election))
    return election


def key_file(cases, title, name):
    return cases.folder / f"{title} {name}.key"


async def blind_trustee(cases, title, name):
    return Trustee(await cases.account(name), cases.town.log(), read_key(key_file(cases, title, name), PASSWORD))


async def mix_trustee(cases, title, name):
    file = read_trustee_file(key_file(cases, title, name), PASSWORD)
    return MixTrustee(await cases.account(name), cases.town.log(), unb64(cases[title].id), file.seed, unb64(file.scope))


async def enrol_blind_trustee(cases, title, name):
    make_key(key_file(cases, title, name), PASSWORD)
    trustee = await blind_trustee(cases, title, name)
    await trustee.enrol(await trustee.invitation(unb64(cases[title].id)))


async def release_key(cases, title, name):
    election = unb64(cases[title].id)
    await cases.town.organiser.wait_for(election, ["published"], PATIENCE_S)
    trustee = await blind_trustee(cases, title, name)
    await trustee.release(await trustee.board(election))


async def _invite(cases, election, names):
    for name in names:
        await cases.town.organiser.invite_trustee(election, (await cases.account(name)).email, name.title())


async def _invite_to_mix(cases, title, names):
    election = unb64(cases[title].id)
    await _invite(cases, election, names)
    scope = (await cases.town.organiser.mixnet(election))["scope"]
    for name in names:
        make_trustee_file(key_file(cases, title, name), scope, PASSWORD)
    return [await mix_trustee(cases, title, name) for name in names]


async def open_weighted_vote(cases):
    """Opens a secret vote with the weights 5, 3 and 1. `early` has voted for Bo, and `holder` has a credential."""
    election = await _draft(cases, "weighted", dict(zip(ROLL, (5, 3, 1), strict=True)))
    await cases.town.organiser.open(election)
    await cases.cast("early", cases["weighted"], BO)
    holder = await cases.voter("holder")
    await holder.ask_credential(await holder.fetch_election(election))


async def seal_ballots(cases):
    """Leaves a ballot for Bo of each scheme in the wallet of `late`, sealed but not cast."""
    late = await cases.voter("late")
    for scheme in SCHEMES:
        title = f"sealed {scheme}"
        election = await _draft(cases, title, scheme=scheme)
        if scheme == "mixnet":
            await make_keys(cases.town, await _invite_to_mix(cases, title, ["tess"]))
        await cases.town.organiser.open(election)
        await cases.town.ready_to_cast(late, await late.fetch_election(election), [BO])


async def draft_with_trustees(cases):
    """Drafts a vote with blind signatures and two trustees, of whom only Tess has enrolled."""
    await _invite(cases, await _draft(cases, "trustees", scheme="blind"), TRUSTEES)
    await enrol_blind_trustee(cases, "trustees", "tess")


async def release_one_key(cases):
    """Closes a vote with one ballot for Bo. Tess has released her key, and Kim has not."""
    election = await _draft(cases, "one key", scheme="blind")
    await _invite(cases, election, TRUSTEES)
    for name in TRUSTEES:
        await enrol_blind_trustee(cases, "one key", name)
    await cases.town.organiser.open(election)
    await cases.cast("early", cases["one key"], BO)
    await cases.town.organiser.close(election)
    await release_key(cases, "one key", "tess")


async def begin_key_ceremony(cases):
    """Lets both trustees of a mix-net enrol, and only Tess take the next step."""
    await _draft(cases, "ceremony", scheme="mixnet")
    tess, kim = await _invite_to_mix(cases, "ceremony", TRUSTEES)
    await tess.enrol()
    await kim.enrol()
    await tess.advance_key()


async def enter_papers(cases):
    """Enters two papers for Bo and one for Ada, which the colleague has yet to confirm."""
    organiser = cases.town.organiser
    election = await _draft(cases, "papers", paper=True)
    await organiser.committee(election).appoint((await cases.account("colleague")).email, "organiser")
    await organiser.open(election)
    voters = await cases["papers"].voter_ids()
    await organiser.tick_paper_voters(election, list(map(unb64, voters)))
    await organiser.close(election)
    await organiser.start_count(election)
    await organiser.wait_for(election, ["published"], PATIENCE_S)
    count = QuestionCount([AnswerCount([BO], 2), AnswerCount([ADA], 1)], 0)
    await organiser.enter_paper_ballots(election, [PaperBatch(voters, 1, "", [count])])


async def tick_paper_and_record_proxy(cases):
    """Opens a vote in which `early` is ticked off for paper, and `holder` has the proxy of `late`."""
    organiser = cases.town.organiser
    election = await _draft(cases, "paper and proxy", paper=True, proxies=1)
    await organiser.open(election)
    early, holder, late = await cases["paper and proxy"].voter_ids()
    await organiser.proxies(election).record(late, holder)
    await organiser.tick_paper_voters(election, [unb64(early)])


async def schedule(cases):
    """Schedules a vote with a reminder and an automatic mail of its result."""
    election = await _draft(cases, "scheduled", scheme="open", opens_at="2098-01-01T00:00:00Z", closes_at=FAR_AWAY)
    await cases.town.organiser.open(election)
    await cases.town.organiser.plan_reminders(election, [REMINDER])
    await cases.committee.ask("PUT", f"/elections/{b64(election)}/result-mail", {"automatic": True})


async def prepare_opening_with_codes(cases):
    """Prepares the opening of a vote with codes, which the code file has yet to sign."""
    organiser = Organiser(cases.town.organiser_account.api)
    election = await organiser.draft("codes", [CHAIR], closes_at=FAR_AWAY, scheme="open")
    cases["codes"] = Vote(cases.committee, b64(election))
    file = new_code_file(election)
    file.members.extend(CodeHolder(voter=new_voter_id(), name=name.title()) for name in VOTERS)
    keeper = CodeKeeper(organiser, file)
    await keeper.adopt(election, "code")
    await keeper.enrol(await keeper.compare(election), file.members)
    await keeper.prepare_opening(await keeper.compare(election))
    save_code_file(cases.folder / "codes", file, PASSWORD)


STEPS = (
    open_weighted_vote,
    seal_ballots,
    draft_with_trustees,
    release_one_key,
    begin_key_ceremony,
    enter_papers,
    tick_paper_and_record_proxy,
    schedule,
    prepare_opening_with_codes,
)
