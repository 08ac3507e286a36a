"""A students' society elects three officers and three ordinary members, in French.

One seat is reserved for first-years, one person wins two offices, one declines, and a tie goes to a second round.
"""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.question import Question
from tests.stories import console, crowd, golden
from tests.stories.people import press, says
from tests.support.minutes import minutes_text
from tests.support.pages.chair import look
from tests.web.console import signed_in
from tests.web.result import open_rulings
from tests.web.shots import profile

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

FRENCH = "localStorage.language = 'fr'"
QUESTIONS = [
    Question("Présidence", "irv", ["Léa", "Marc"], 2),
    Question("Trésorerie", "irv", ["Léa", "Omar", "Paul"], 3),
    Question("Secrétariat", "irv", ["Noé", "Zoé"], 2),
    Question("Bureau", "stv", ["Alice", "Bilal", "Clara", "Emma", "Farid"], 5, {"seats": 3}),
]
ANSWERS = [
    7 * [["Léa"]] + 5 * [["Marc"]],
    4 * [["Léa", "Omar"]] + 3 * [["Omar", "Léa"]] + 5 * [["Paul"]],
    6 * [["Noé"]] + 6 * [["Zoé"]],
    5 * [["Alice", "Emma"]] + 4 * [["Bilal"]] + 2 * [["Clara"]] + [["Farid"]],
]
STUDENTS = [f"etudiant{number}@bde.example" for number in range(12)]


async def enter_the_statutes(page):
    for number in range(len(QUESTIONS)):
        async with console.adding(console.question(page, number), "Aucun de ceux-ci"):
            await expect(page.locator(f"#none-{number}")).to_be_visible()
        async with console.changing(console.question(page, number), "Égalité"):
            await page.select_option(f"#ties-{number}", "open")
    await page.get_by_role("checkbox", name="Un seul poste par personne").check()
    await expect(page.get_by_role("group", name="Qui se présente plusieurs fois").get_by_label("Léa")).to_be_checked()
    async with console.adding(committee := console.question(page, 3), "Sièges réservés"):
        await page.get_by_label("Pour qui").fill("Première année")
        await page.get_by_label("Première année: Farid").check()
        await page.get_by_label("Combien de sièges sont réservés").fill("9")
        await page.click("form .button.main")
        await expect(page.locator("#bound-3-error")).to_contain_text("plus de sièges réservés que de sièges à pourvoir")
        await page.get_by_label("Combien de sièges sont réservés").fill("1")
    await expect(committee).to_contain_text("1 siège pour « Première année ».")
    await look(page, "students-rules")
    await page.click("form .button.main")
    await page.wait_for_url("**/summary")


async def hold(stage, election, ballots):
    await stage.town.organiser.open(election)
    await stage.town.caught_up()
    voters = [crowd.by_mail(stage, email) for email in STUDENTS[: len(ballots)]]
    await crowd.votes(stage, b64(election), voters, ballots)
    await stage.town.counted(election)


async def record_that_alice_declines(page):
    await open_rulings(page)
    await page.get_by_label("Quelle question").select_option(label="Bureau")
    await page.get_by_label("est-il passé").select_option(label="Refuse le poste")
    await page.locator("#ruling-who").select_option("Alice")
    await press(page, "Voir ce qui changerait")
    await says(page, "Pas encore consigné", "Bilal, Farid et Emma")
    await press(page, "Consigner")
    await says(page, "Indiquez un motif.")
    await page.get_by_label("Motif", exact=True).fill("Elle part en Erasmus.")
    await look(page, "students-ruling")
    await press(page, "Consigner")
    await says(page, "La décision est consignée.")


async def test_one_decision_says_who_holds_each_office(stage):
    town = stage.town
    first = await town.organiser.draft("Élections du BDE", QUESTIONS, language="fr", audience="everyone")
    await town.organiser.upload_roll(first, STUDENTS)
    async with profile(stage.chromium, "desktop") as context:
        await context.add_init_script(f"if (location.host) {{ {FRENCH}; {signed_in(town.organiser_account)} }}")
        page = await context.new_page()
        await page.goto(f"{stage.url}/manage/#{b64(first)}/questions")
        await enter_the_statutes(page)
        await hold(stage, first, list(zip(*ANSWERS, strict=True)))

        await page.goto(f"{stage.url}/manage/#{b64(first)}/results")
        await record_that_alice_declines(page)
        await press(page, "Préparer un second tour")
        await page.wait_for_url("**/summary")
        await hold(stage, unb64(console.election_on(page)), [[["Zoé"]], [["Zoé"]], [["Noé"]]])
        await page.goto(f"{stage.url}/e/#{b64(first)}")
        await says(
            page,
            "Tours de scrutin",
            "Alice",
            "a refusé le mandat",
            "ayant déjà un autre mandat",
            "Elle part en Erasmus",
            "recomptés sans",
        )
        await look(page, "students-result")

    decisions = (await town.organiser.results(first))["decision"]
    holders = [[seat["name"] for seat in decision["seats"]] for decision in decisions]
    assert holders == [["Léa"], ["Omar"], ["Zoé"], ["Bilal", "Farid", "Emma"]]
    minutes = await minutes_text(town.organiser, first, "fr")
    assert all(words in minutes for words in ("Omar", "Zoé", "Emma", "a refusé le mandat", "Tours de scrutin"))
    assert "recomptés sans Léa" in minutes
    golden.compare("students", minutes)
    await stage.audited()
