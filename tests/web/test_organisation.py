"""Signing in with a real provider: instead of mailed codes at the first node, beside them at the second."""

import json

import aiohttp
import pytest

from ballot.ledger.format.base64url import b64
from tests.support.api.second_step import set_up_app
from tests.support.coded import Coded
from tests.support.pages.letters import link_of
from tests.support.provider import BUTTON, SECRET, running_provider
from tests.support.town import PASSWORD
from tests.web.shots import flaws

pytestmark = pytest.mark.cluster


@pytest.fixture(scope="module")
def provider(town, tmp_path_factory):
    first, second, _ = town.cluster.nodes
    with (
        running_provider(tmp_path_factory.mktemp("provider")) as provider,
        provider.serving([first], only=True),
        provider.serving([second]),
    ):
        yield provider


def newcomer(town):
    return f"member{next(town.numbers)}@example.org"


async def post(town, node, path, body):
    """The answer of this very node."""
    async with aiohttp.request("POST", f"{town.cluster.nodes[node].url}/api/auth/{path}", json=body) as answer:
        return await answer.json(content_type=None)


async def returned(town, provider, email, **asked):
    """What a page has when the provider has sent it back."""
    begun = await post(town, 0, "provider/begin", {"site": town.cluster.nodes[0].url, **asked})
    return {"ticket": begun["ticket"], **await provider.answer(begun["url"], email)}


async def by_code(town, node, email):
    """The request that gives a mailed code."""
    challenge = (await post(town, node, "code", {"email": email}))["challenge"]
    return {"challenge": challenge, "code": await town.postbox.code(email)}


async def each_failure_has_its_words(page, provider, email):
    await page.click(BUTTON)
    await page.click("#cancel")
    await page.wait_for_selector("[role=alert] >> text=was cancelled")
    for fault, words in (
        ({"person": {"email_verified": False}}, "no confirmed email address"),
        ({"token": {"nonce": "of another sign-in"}}, "through your organisation failed"),
    ):
        with provider.faulty(**fault):
            await provider.sign_in(page, email)
            await page.wait_for_selector(f"[role=alert] >> text={words}")
    assert await flaws(page) == []


@pytest.mark.extended
async def test_after_failed_attempts_a_voter_comes_back_to_the_election_and_votes(pages, provider):
    town, email, asked = pages.town, newcomer(pages.town), []
    election = b64(await town.open_for([email]))
    async with pages.at(f"/vote/#{election}", "phone") as page:
        page.on("request", lambda request: asked.append(request))
        await each_failure_has_its_words(page, provider, email)
        await provider.sign_in(page, email)
        await page.tap("#question-0 >> text=Banana")
        assert page.url == f"{pages.url}/vote/#{election}"
        login = json.loads(await page.evaluate("sessionStorage.login"))
        await page.tap("button.main")
        await page.tap("text=Cast my vote")
        await page.wait_for_selector(".recorded")
    foreign = [one for one in asked if one.url.startswith(provider.issuer)]
    assert {one.resource_type for one in foreign} == {"document"}
    assert not [one for one in foreign if election in f"{one.url} {one.headers}"]
    assert not [one for one in asked if login["access"] in one.url or "token=" in one.url]
    assert not [node for node in town.cluster.nodes if SECRET in node.log.read_text()]


async def test_an_answer_for_another_browser_is_refused_and_leaves_the_address_bar(pages, provider):
    async with pages.at("/signin/?state=of-another-browser&code=its-code") as page:
        await page.wait_for_selector("text=begun in another window")
        assert page.url == f"{pages.url}/signin/"


@pytest.mark.extended
async def test_beside_it_a_mailed_code_lets_a_voter_with_a_letter_in_while_the_provider_is_down(pages, provider):
    town, email = pages.town, newcomer(pages.town)
    provider.make_unknown_to(town.cluster.nodes[1])
    election = await Coded.opened(town, "both", (email, newcomer(town), newcomer(town)))
    async with pages.at(town.cluster.nodes[1].url + link_of(election, 0, "both"), "phone") as page:
        await page.wait_for_selector("text=Your voting code is right")
        await page.wait_for_selector(BUTTON)
        assert await flaws(page) == []
        with provider.faulty(down=True):
            await page.click(BUTTON)
            await page.wait_for_selector("[role=alert] >> text=is not responding")
            await page.click("text=Use a code by email")
            await page.fill("#email", email)
            await page.click("button.main")
            await page.fill("#code", await town.postbox.code(email))
            await page.click("button.main")
            await page.wait_for_selector("#question-0")


async def test_the_console_asks_an_organiser_for_the_password_too(pages, provider):
    async with pages.at("/manage/") as page:
        await page.click("text=Use a code by email")
        await page.click(BUTTON)
        await provider.sign_in(page, pages.town.organiser_account.email)
        await page.fill("#password", PASSWORD)
        await page.click("button.main")
        await page.wait_for_selector("#sign-out", state="attached")
        assert "organiser" in json.loads(await page.evaluate("sessionStorage.login"))["user"]["roles"]


async def test_another_node_finishes_it_but_only_with_its_own_ticket_and_state(town, provider):
    email = newcomer(town)
    own, other = await returned(town, provider, email), await returned(town, provider, newcomer(town))
    for wrong, name in (
        ({"state": other["state"]}, "SignInExpired"),
        ({"ticket": b64(bytes(60))}, "SignInExpired"),
        ({"ticket": ""}, "SignInExpired"),
        ({"code": other["code"]}, "SignInExpired"),
        ({"iss": "https://other.example.org"}, "ProviderFailed"),
    ):
        assert (await post(town, 1, "provider/finish", own | wrong))["refusal"] == name
    for node in (1, 0):  # The first answer may be lost.
        await town.all_applied()
        assert (await post(town, node, "provider/finish", own))["user"]["email"] == email
    assert (await post(town, 0, "provider/begin", {"site": "https://example.org"}))["refusal"] == "UnknownSite"
    assert (await post(town, 2, "provider/finish", own))["refusal"] == "NoProvider"


async def test_a_login_for_voting_has_no_role(town, provider):
    email = newcomer(town)
    await town.caught_up(await town.account(email, first=2))
    await town.cluster.grant(email, "admin")
    await town.caught_up()
    for voting, status in ((True, 403), (False, 200)):
        first = await post(town, 0, "provider/finish", await returned(town, provider, email, voting=voting))
        renewed = await post(town, 0, "refresh", {"refresh_token": first["refresh_token"]})
        for login in (first, renewed):
            bearer = {"Authorization": f"Bearer {login['access_token']}"}
            async with aiohttp.request("GET", f"{town.cluster.nodes[0].url}/api/roles", headers=bearer) as answer:
                assert answer.status == status


async def test_instead_of_codes_it_locks_out_neither_roles_nor_trustees(town, provider):
    admin, trustee = newcomer(town), newcomer(town)
    await town.caught_up(await town.account(admin, first=2))
    await town.cluster.grant(admin, "admin")
    await town.organiser.invite_trustee(await town.draft([]), trustee, "A notary")
    await town.caught_up()
    with provider.faulty(down=True):
        for email in (admin, trustee):
            assert (await post(town, 0, "otp/verify", await by_code(town, 0, email)))["user"]["email"] == email


async def test_instead_of_codes_a_voter_allows_a_code_for_a_command(pages, provider):
    town, email = pages.town, newcomer(pages.town)
    await town.open_for([email])
    await post(town, 0, "provider/finish", await returned(town, provider, email, voting=True))
    request = await by_code(town, 0, email)
    refused = await post(town, 0, "otp/verify", request)
    assert refused["refusal"] == "ProviderNeeded" and f"{pages.url}/signin/" in refused["detail"]
    async with pages.at("/signin/", "phone") as page:
        await provider.sign_in(page, email)
        await page.wait_for_selector("text=For 15 minutes")
        assert await flaws(page) == []
    assert (await post(town, 0, "otp/verify", request))["user"]["email"] == email


async def test_the_provider_does_not_replace_the_second_step(pages, provider):
    town = pages.town
    owner = await town.account(first=2)
    await town.cluster.grant(owner.email, "organiser")
    app = await set_up_app(owner)
    await town.all_applied()
    assert (await post(town, 0, "provider/finish", await returned(town, provider, owner.email, voting=True)))["voting"]
    async with pages.at("/manage/#account") as page:
        await provider.sign_in(page, owner.email)
        await page.get_by_label("Code from your authenticator app").fill(app.recovery_codes[0])
        await page.keyboard.press("Enter")
        await page.wait_for_selector("text=You have 9 recovery codes left")
