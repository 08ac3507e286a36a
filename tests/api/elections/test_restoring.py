"""A restore repeats a vote as its organiser would, and tells everybody why."""

from dataclasses import replace
from datetime import UTC, datetime
from random import Random

import pytest

from ballot.http.actions import copying, originals
from ballot.http.plumbing.problems import Refused
from ballot.ledger.format.base64url import b64, unb64
from ballot.mail.notices import moment
from ballot.replay.audit.show import show_report
from ballot.voting.definitions.moment import from_time
from tests.support.coded import Coded, in_days, signed_in
from tests.support.drafting import Vote, contest, winners
from tests.support.in_process import InProcessCluster
from tests.support.mail import text_of
from tests.support.minutes import minutes_text
from tests.support.mix_town import open_mixnet
from tests.support.restoring import restart_town, restore_town
from tests.support.town import running_town
from tests.support.waiting import until

pytestmark = pytest.mark.cluster

CAUSE = "restored from a backup"
PDF = b"%PDF-1.4\n%%EOF\n"
NAMES = ["Ada", "Bo", "Cy", "Di", "Eve"]
MEMBERS = ["Kim", "Lou", "Max"]
CHAIR = contest("Chair", *NAMES)
DEADLINE = in_days(9).replace(microsecond=0)
REMINDER = in_days(5).replace(microsecond=0)


@pytest.fixture
def town():
    """These restores cancel every open election, so each test has a node of its own."""
    yield from running_town(InProcessCluster, nodes=1)


async def generated_vote(committee, seed, deputy):
    """Opens a vote that depends only on the seed. Every other one is in a meeting, and some are further rounds."""
    rng = Random(seed)
    organiser = committee.town.organiser
    names = rng.sample(NAMES, 4)
    is_round = seed % 4 >= 2
    method = "approval" if is_round else rng.choice(["approval", "plurality", "irv", "schulze"])
    contests = [contest("Chair", *names, method=method, rules={"ties": "open"})]
    settings = {"proxies": 1, "scheme": "open" if is_round or seed >= 4 else "blind"}
    if seed % 2:
        host = Vote(committee, await committee.meeting(MEMBERS, **settings))
        vote = await committee.add_vote(host.id, contests=contests)
    else:
        host = vote = await committee.draft(MEMBERS, contests=contests, closes_at=DEADLINE.isoformat(), **settings)
    await organiser.attach(unb64(host.id), "Rules.pdf", PDF)
    await host.post("/committee", email=deputy.email, seat=rng.choice(["organiser", "observer"]))
    member, holder = rng.sample(MEMBERS, 2)
    await host.post("/proxies", member=member, holder=holder)
    await vote.open()
    if is_round:
        await vote.count(dict.fromkeys(names, 3))
        vote = await vote.make("/second-round", **{} if vote.meeting else {"closes_at": DEADLINE.isoformat()})
        await vote.open()
    await vote.post("/withdraw", question=0, name=names[0])
    if not vote.meeting:
        await organiser.plan_reminders(unb64(vote.id), [REMINDER])
        await vote.post("/statement", name=rng.choice(names[1:]), text="I can add.")
    return vote


async def repeat_of(vote):
    if not vote.meeting:
        return replace(vote, id=(await vote.get())["replaced_by"])
    agenda = (await vote.committee.ask("GET", f"/meetings/{vote.meeting}"))["agenda"]
    [repeat] = [item["id"] for item in agenda["items"] if item.get("repeats") == vote.id]
    return replace(vote, id=repeat)


async def contents(vote):
    """Reads all that a draft consists of, without its ids."""
    host = replace(vote, id=vote.meeting or vote.id)
    election = await vote.get()
    roll = (await host.get("/roll"))["voters"]
    proxies = (await host.get("/proxies"))["proxies"]
    api = vote.committee.town.organiser_account.api
    files = (await host.get())["attachments"]
    paths = [f"/api/elections/{host.id}/attachments?sha256={file['sha256']}" for file in files]
    return {
        **{name: election[name] for name in ("status", "title", "scheme", "questions", "closes_at", "roll_size")},
        "roll": sorted((line["email"], line["name"], line["weight"]) for line in roll),
        "proxies": [(proxy["member"]["name"], proxy["holder"]["name"]) for proxy in proxies],
        "committee": await vote.get("/committee"),
        "documents": [(await api.ask("GET", path)).body for path in paths],
        "reminders": await vote.get("/reminders"),
    }


async def mail_to(town, address, kind):
    await until(lambda: town.letters(to=address, kind=kind))
    return text_of(town.letters(to=address, kind=kind)[-1])


@pytest.mark.parametrize("seeds", [range(4), pytest.param(range(4, 8), marks=pytest.mark.extended)])
@pytest.mark.small_classes
async def test_a_restore_and_an_organiser_make_the_same_repeat(town, committee, seeds):
    deputy = await town.account()
    pairs = []
    for seed in seeds:
        twin = await generated_vote(committee, seed, deputy)
        await town.organiser.cancel(unb64(twin.id), mail=False)
        path, options = ("/repeat", {}) if twin.meeting else ("/reissue", {"send": False, "mail": False})
        by_organiser = await twin.make(path, yes_no_if_alone=True, **options)  # As the console asks.
        pairs.append((await generated_vote(committee, seed, deputy), await contents(by_organiser)))
    assert "COULD NOT" not in await restore_town(town, pause=False)
    for vote, expected in pairs:
        repeat = await repeat_of(vote)
        assert await contents(repeat) == expected
        assert (len(expected["questions"][0]["options"]), expected["documents"]) == (3, [PDF])
        assert (await repeat.open())["after_restore"] == "repeat"
    assert (await town.audit()).passed


@pytest.mark.extended
async def test_the_last_candidate_of_a_further_round_can_still_be_rejected(town, committee):
    contests = [contest("Chair", "Cy", "Di", method="approval")]
    votes = [
        await committee.draft(contests=contests),
        await committee.add_vote(await committee.meeting(), contests=contests),
    ]
    rounds = []
    for vote in votes:
        await vote.open()
        await vote.count({"Cy": 7})
        for name in ("Di", "Cy"):
            await vote.post("/rulings", kind="declined", candidates=[name], reason="By letter.")
        rounds.append(await vote.make("/second-round", nominated=[{"name": "Ada"}, {"name": "Bo"}]))
        await rounds[-1].open()
        await rounds[-1].post("/withdraw", question=0, name="Bo")
    report = await restore_town(town, pause=False)
    assert "COULD NOT" not in report, report
    for vote in rounds:
        [question] = (await (await repeat_of(vote)).get())["questions"]
        assert question["options"] == ["Ada", "None of these"]


async def test_a_restart_repeats_the_committees_mail_until_the_repeat_is_open(town, committee):
    votes = [await committee.opened(contests=[CHAIR]) for _ in range(2)]
    await restore_town(town, pause=False)
    await until(lambda: len(town.letters(kind="restored")) == 2)
    repeats = [await repeat_of(vote) for vote in votes]
    await repeats[0].open()
    await restart_town(town)
    await until(lambda: len(town.letters(kind="restored")) > 2)
    mails = [text_of(mail) for mail in town.letters(kind="restored")]
    assert [sum(repeat.id in text for text in mails) for repeat in repeats] == [1, 2]


@pytest.mark.extended
async def test_a_runoff_that_a_withdrawal_has_settled_needs_no_repeat(town, committee):
    first = await committee.opened(contests=[contest("Chair", "Ada", "Bo", method="approval", rules={"ties": "open"})])
    await first.count({"Ada": 3, "Bo": 3})
    runoff = await first.make("/second-round")
    await runoff.open()
    await runoff.post("/withdraw", question=0, name="Bo")
    assert "NEEDS NO REPEAT" in await restore_town(town, pause=False)
    assert winners(await first.get("/results")) == [["Ada"]]


async def test_a_second_restore_gives_the_time_of_its_own_backup(town, committee):
    vote = await committee.opened(contests=[CHAIR])
    await restore_town(town, pause=False)
    repeat = await repeat_of(vote)
    await repeat.patch(opens_at=in_days(1).isoformat())
    first_backup = datetime.fromisoformat((await repeat.open())["backup_until"])
    await restore_town(town, pause=False)
    draft = await repeat.get()
    assert draft["after_restore"] == "repeat" and datetime.fromisoformat(draft["backup_until"]) > first_backup


async def test_everybody_learns_the_cause_and_votes_again(town, committee):
    observer = await town.account()
    voter = committee.voters[0].email
    vote = await committee.opened(contests=[CHAIR], proxies=1)
    await vote.post("/committee", email=observer.email, seat="observer")
    acts = await vote.get("/acts")
    await restore_town(town, pause=False)
    repeat = await repeat_of(vote)
    assert (await vote.get("/acts"), await repeat.get("/acts")) == (acts, {"acts": []})
    assert (await vote.get("/status"))["after_restore"] == "cancelled"
    assert CAUSE in await mail_to(town, voter, "cancellation")
    for address in (town.organiser_account.email, observer.email):
        text = await mail_to(town, address, "restored")
        assert f"/manage/#{repeat.id}" in text and "First redo" in text and "Proxies do not carry over" in text
        assert "trustees" not in text and "code file" not in text
    await repeat.open()
    [opening] = (await repeat.get("/acts"))["acts"]
    assert opening["by"]["email"] == town.organiser_account.email
    assert CAUSE in (await repeat.post("/mail/preview", kind="invitation"))["text"]
    await repeat.post("/mail", kind="invitation")
    text = await mail_to(town, voter, "repeat")
    assert CAUSE in text and "Please vote again" in text and "corrected" not in text
    await repeat.count({"Ada": 7})
    for held in (vote, repeat):
        text = " ".join((await minutes_text(town.organiser, unb64(held.id))).split())
        assert CAUSE in text and "incomplete" in text
    await restore_town(town, pause=False)
    await town.settled()
    assert len(town.letters(to=observer.email, kind="restored")) == 1


async def test_a_meetings_chair_is_mailed_and_its_minutes_give_the_cause(town, committee):
    vote = await committee.add_vote(await committee.meeting(), contests=[CHAIR])
    await vote.open()
    await restore_town(town, pause=False)
    text = await mail_to(town, town.organiser_account.email, "restored")
    assert f"/manage/#{vote.meeting}" in text and "Its repeat is ready" in text
    assert all(words in text for words in ("additions", "addresses", "changes of dates", "Any notice"))
    repeat = await repeat_of(vote)
    await repeat.open()
    await repeat.count({"Ada": 7})
    assert CAUSE in " ".join((await minutes_text(town.organiser, unb64(vote.meeting))).split())


async def test_dates_that_passed_while_the_server_was_lost_are_cleared(town, committee, monkeypatch):
    coded = await Coded.opened(town)
    by_mail = await committee.opened(contests=[CHAIR], closes_at=in_days(1).isoformat())
    monkeypatch.setattr(originals, "system_time_us", lambda: from_time(DEADLINE))
    latest = datetime.fromisoformat((await by_mail.get("/acts"))["acts"][-1]["at"])
    await town.settled()
    lost = datetime.now(UTC)
    await restore_town(town, pause=False)
    text = await mail_to(town, town.organiser_account.email, "restored")
    assert "The backup has everything up to" in text
    for vote in (by_mail, Vote(committee, b64(coded.id))):
        repeat = await (await repeat_of(vote)).get()
        backup_until = datetime.fromisoformat(repeat["backup_until"])
        assert latest <= backup_until <= lost
        assert moment(from_time(backup_until), UTC, "en") in text
        assert (repeat["status"], repeat["opens_at"], repeat["closes_at"]) == ("draft", None, None)


@pytest.mark.extended
async def test_a_scheduled_vote_keeps_its_withdrawals_statements_and_moved_deadline(town, committee):
    dates = {"opens_at": in_days(1).isoformat(), "closes_at": REMINDER.isoformat()}
    votes = [await committee.opened(contests=[CHAIR], **dates) for _ in range(3)]
    await votes[0].post("/withdraw", question=0, name="Cy")
    await votes[1].post("/statement", name="Ada", text="I can add.")
    await votes[2].post("/deadline", closes_at=DEADLINE.isoformat())
    moved = await votes[2].get()
    assert "is a draft again" not in await restore_town(town, pause=False)
    repeats = [await (await repeat_of(vote)).get() for vote in votes]
    assert "Cy" not in repeats[0]["questions"][0]["options"]
    assert "I can add." in str(repeats[1]["questions"])
    assert repeats[2]["closes_at"] == moved["closes_at"]


async def test_a_refused_repeat_is_reported_and_can_be_made_by_hand(town, committee, monkeypatch, capsys):
    vote = await committee.opened(contests=[CHAIR])

    async def refuse(*arguments, **options):
        raise Refused("RollChanged", "the roll is in the way")

    with monkeypatch.context() as patches:
        patches.setattr(copying, "copy_roll", refuse)
        report = await restore_town(town, pause=False)
    assert "IT COULD NOT BE REPEATED" in report and "the roll is in the way" in report
    assert (await committee.ask("GET", "/elections?status=draft"))["elections"] == []
    assert "could not be prepared" in await mail_to(town, town.organiser_account.email, "restored")
    repeat = Vote(committee, (await vote.post("/reissue"))["id"])
    shown = await repeat.get()
    assert shown["after_restore"] == "repeat"
    await repeat.count({"Ada": 7})
    minutes = " ".join((await minutes_text(town.organiser, unb64(repeat.id))).split())
    assert "An unknown number of votes were discarded" in minutes and "votes that were discarded:" not in minutes
    assert [correction["after_restore"] for correction in shown["corrections"]] == [True]
    show_report(await town.audit(), pinned=True)
    assert "cancelled by a restore" in capsys.readouterr().out


@pytest.mark.extended
async def test_the_committee_is_told_about_dates_codes_and_trustees(town, committee):
    scheduled = await committee.opened(title="Later", contests=[CHAIR], opens_at=in_days(1).isoformat())
    coded = await Coded.opened(town, opens_at=in_days(1).isoformat())
    mixed, _ = await open_mixnet(town, [committee.voters[0].email], n=1, title="Mixed")
    await (await committee.add_vote(await committee.meeting(), contests=[CHAIR])).open()
    await town.open_for([committee.voters[0].email], opens_at=in_days(1).isoformat())
    later_mixed, _ = await open_mixnet(town, [committee.voters[0].email], n=1, opens_at=in_days(1).isoformat())
    report = await restore_town(town, pause=False)
    assert '"Later" had not begun' in report and "COULD NOT" not in report
    draft = await scheduled.get()
    assert (draft["status"], draft["after_restore"], draft["roll_size"]) == ("draft", "redrafted", 3)
    with_codes, with_trustees = [await repeat_of(Vote(committee, b64(election))) for election in (coded.id, mixed)]
    await until(lambda: len(town.letters(kind="restored")) == 6)
    mails = [text_of(mail) for mail in town.letters(kind="restored")]
    for vote, advice in (scheduled, "opens it again"), (with_codes, "code file"), (with_trustees, "The trustees"):
        [text] = [text for text in mails if vote.id in text]
        assert advice in text
    invitations = len(town.letters(kind="trustee"))
    await with_trustees.post("/trustees/remind")
    await until(lambda: len(town.letters(kind="trustee")) > invitations)
    await Coded(town, unb64(with_codes.id), coded.seed).open()
    await signed_in(town, coded.voter_key(coded.voters[0]), unb64(with_codes.id))

    assert (await town.audit()).passed
    await scheduled.open()
    await town.organiser.open(later_mixed)
