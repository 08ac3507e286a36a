"""What a corrected election keeps of the one that it replaces."""

import base64
from io import BytesIO

import pytest
from msgspec import to_builtins
from PIL import Image

from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.voting.definitions.question import About, Question
from tests.support.api.secrecy import classes
from tests.support.coded import Coded
from tests.support.mail import text_of
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

UNOPPOSED = [{"position": "Auditor", "names": ["Jo"]}]
PDF = b"%PDF-1.4\n%%EOF\n"


async def ask(town, method, election, path="", fields=None):
    reply = await town.organiser_account.api.ask(method, f"/api/elections/{b64(election)}{path}", fields)
    return reply.json()


async def opened(town, question, email, **settings):
    election = await town.organiser.draft("Bord", [question], **settings)
    await town.organiser.upload_roll(election, [RollMember(email=email)])
    await town.organiser.amend(election, {"unopposed": UNOPPOSED})
    await town.organiser.attach(election, "Rules.pdf", PDF)
    return election, await town.organiser.open(election)


async def test_it_keeps_the_unopposed_and_photos_rules_files_and_late_statements(town):
    Image.new("L", (8, 8)).save(picture := BytesIO(), "png")
    photo = f"data:image/png;base64,{base64.b64encode(picture.getvalue()).decode()}"
    rules = {"seats": 2, "limits": [{"name": "Acme", "candidates": ["Ada", "Bo"], "at_most": 1}]}
    about = [About("Employer: Acme", photo=photo), About(), About()]
    question = Question("Board?", "stv", ["Ada", "Bo", "Cy"], 3, rules, about=about)
    election, before = await opened(town, question, "keeps@reissue.example")
    await ask(town, "POST", election, "/statement", {"name": "Ada", "text": "I can add."})
    after = await ask(town, "POST", election, "/reissue", {"title": "Board"})
    before["questions"][0]["about"][0]["text"] += "\n\nI can add."
    assert (after["status"], after["unopposed"], after["questions"]) == ("open", UNOPPOSED, before["questions"])
    assert after["attachments"] == before["attachments"] != []


async def test_a_late_statement_does_not_hide_a_withdrawal(town):
    election, _ = await opened(town, Question("Chair?", "plurality", ["Ada", "Bo"], 1), "gone@reissue.example")
    await ask(town, "POST", election, "/withdraw", {"question": 0, "name": "Bo"})
    shown = await ask(town, "POST", election, "/statement", {"name": "Bo", "text": "Goodbye."})
    assert shown["withdrawn"] == [[1]]


async def test_without_mail_the_voters_first_hear_of_it_in_the_invitation(town):
    email = "quiet@reissue.example"
    election, _ = await opened(town, Question("Chair?", "plurality", ["Ada", "Bo"], 1), email)
    corrected = unb64((await ask(town, "POST", election, "/reissue", {"send": False, "mail": False}))["id"])
    await town.organiser.open(corrected)
    await ask(town, "POST", corrected, "/mail", {"kind": "invitation", "reason": "A typo."})
    await ask(town, "PUT", corrected, "/result-mail", {"automatic": True})
    await until(lambda: town.letters(to=email))
    assert "The reason: A typo." in text_of(town.letters(to=email)[0])
    assert (await ask(town, "GET", election, "/mail"))["counts"] == []


async def test_weights_that_no_question_uses_are_merged_again_beside_a_code_file(town):
    coded = await Coded.drafted(town, "mail", ("a@merged.example", "b@merged.example", "c@merged.example"))
    by_heads = Question("Dues?", "motion", ["Yes", "No"], 1, {"count_by": "heads"})
    await town.organiser.amend(coded.id, {"questions": [to_builtins(by_heads)]})
    await coded.ask("POST", "/roll", {"voters": [coded.line(16 * b"h") | {"email": "d@merged.example", "weight": 7}]})
    await coded.ask("POST", "/open?merge=1", {})
    corrected = unb64((await coded.ask("POST", "/reissue", {}))["id"])
    assert await classes(town, corrected) == await classes(town, coded.id) == [("", 1)]
