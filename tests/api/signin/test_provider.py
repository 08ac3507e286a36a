"""What is believed of an organisation's provider: a real one, with one fault at a time."""

import asyncio
import ssl
import time
from dataclasses import replace
from urllib.parse import parse_qsl, urlsplit

import msgspec
import pytest

from ballot.http.plumbing.problems import Refused
from ballot.http.signin.attempt import Attempt
from ballot.http.signin.openid import OpenId
from ballot.http.signin.provider import GOOGLE, OpenIdProvider, read_domains, read_issuer
from ballot.local.ports import free_port
from tests.support.certificate import self_signed
from tests.support.provider import CLIENT, SECRET, running_provider
from tests.support.services import refuses

SITE, ADA = "https://vote.example.org", "ada@example.org"


@pytest.fixture(scope="module")
def real(tmp_path_factory):
    with running_provider(tmp_path_factory.mktemp("provider")) as real:
        real.register([SITE])
        yield real


@pytest.fixture
def openid(real):
    return OpenId(OpenIdProvider(real.issuer, CLIENT, SECRET), kept_s=3600)


def begin(real, openid):
    async def work():
        attempt = Attempt.new(f"{SITE}/signin/")
        return attempt, (await real.answer(await openid.url(attempt, "en"), ADA))["code"]

    return asyncio.run(work())


def address(real, openid):
    return asyncio.run(openid.address(*begin(real, openid)))


def test_a_code_gives_the_address_once_and_to_any_worker(real, openid):
    attempt, code = begin(real, openid)
    assert asyncio.run(OpenId(openid.provider).address(attempt, code)) == ADA
    with refuses("SignInExpired"):
        asyncio.run(openid.address(attempt, code))


def test_the_browser_carries_no_secret_and_a_code_needs_its_verifier(real, openid):
    attempt, code = begin(real, openid)
    url = asyncio.run(openid.url(attempt, "de"))
    query = dict(parse_qsl(urlsplit(url).query))
    assert (query["response_type"], query["code_challenge_method"], query["prompt"]) == ("code", "S256", "login")
    assert attempt.verifier not in url and "secret" not in url
    with refuses("SignInExpired"):
        asyncio.run(openid.address(msgspec.structs.replace(attempt, verifier="v" * 43), code))


@pytest.mark.parametrize(
    ("faults", "named"),
    [
        ({"token": {"iss": "https://other.example.org"}}, "iss"),
        ({"token": {"aud": "another client"}}, "aud"),
        ({"token": {"aud": [CLIENT, "another client"], "azp": "another client"}}, "azp"),
        ({"token": {"nonce": "of another sign-in"}}, "nonce"),
        ({"token": {"nonce": None}}, "nonce"),
        ({"token": {"exp": 1}}, "expired"),
        ({"token": {"sub": "somebody else"}}, "somebody else"),
        ({"forged": True}, "not signed"),
    ],
)
def test_a_wrong_id_token_is_refused_with_its_fault(real, openid, faults, named):
    with real.faulty(**faults), pytest.raises(Refused, match=named) as caught:
        address(real, openid)
    assert caught.value.refusal == "ProviderFailed"


def test_an_address_in_the_id_token_is_taken(real, openid):
    with real.faulty(token={"email": "grace@example.org", "email_verified": True}):
        assert address(real, openid) == "grace@example.org"


def test_an_unverified_address_counts_only_in_a_trusted_domain(real, openid):
    with real.faulty(person={"email_verified": False}):
        with refuses("AddressNotVerified"):
            address(real, openid)
        assert address(real, OpenId(replace(openid.provider, domains=read_domains("example.org")))) == ADA


def test_new_keys_are_fetched_when_they_sign(real, openid):
    assert address(real, openid) == ADA
    real.change_keys()
    assert address(real, openid) == ADA


async def test_a_certificate_that_is_not_trusted_is_named_in_the_log(tmp_path, caplog):
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(self_signed(tmp_path))
    async with await asyncio.start_server(lambda _, writer: writer.close(), "127.0.0.1", 0, ssl=tls) as server:
        provider = OpenIdProvider(f"https://127.0.0.1:{server.sockets[0].getsockname()[1]}", CLIENT)
        with refuses("ProviderDown"):
            await OpenId(provider).url(Attempt.new(f"{SITE}/signin/"), "en")
    [line] = [record for record in caplog.records if record.name == "ballot.auth"]
    assert "does not trust the certificate" in line.reason


def test_a_provider_that_is_down_is_named_and_used_again_when_it_is_back(real, openid):
    with real.faulty(down=True), refuses("ProviderDown"):
        begin(real, openid)
    attempt, code = begin(real, openid)
    with real.faulty(down=True), refuses("ProviderDown"):
        asyncio.run(openid.address(attempt, code))
    assert asyncio.run(openid.address(attempt, code)) == ADA
    with refuses("ProviderDown"):
        begin(real, OpenId(OpenIdProvider(f"http://127.0.0.1:{free_port()}", CLIENT)))


@pytest.mark.parametrize(("ending", "named"), [("/", "must be exactly"), ("/realms/none", "404|refuses")])
def test_a_wrong_issuer_is_found_before_anybody_is_sent_there(real, ending, named):
    with pytest.raises(Refused, match=named):
        begin(real, OpenId(OpenIdProvider(real.issuer + ending, CLIENT)))


def test_a_wrong_secret_is_named_and_never_shown(real, caplog):
    provider = OpenIdProvider(real.issuer, CLIENT, "hunter2")
    with pytest.raises(Refused, match="oidc_secret") as caught:
        address(real, OpenId(provider))
    assert "hunter2" not in f"{caught.value} {provider} {[vars(record) for record in caplog.records]}"


@pytest.mark.parametrize(
    ("issuer", "claims", "counts"),
    [
        (SITE, {"email": ADA, "email_verified": True}, True),
        (SITE, {"email": ADA, "email_verified": "true"}, True),
        (SITE, {"email": ADA, "xms_edov": True}, True),
        (SITE, {"email": ADA, "xms_edov": "1"}, True),
        (SITE, {"email": ADA, "xms_edov": "0"}, False),
        (GOOGLE, {"email": "ada@googlemail.com", "email_verified": True}, True),
        (SITE, {"email": "ada@Union.Example"}, True),
        (SITE, {"email": ADA}, False),
        (SITE, {"email": ADA, "email_verified": "false"}, False),
        (SITE, {"email": ADA, "email_verified": False, "xms_edov": True}, False),
        (SITE, {"email": "ada@branch.union.example"}, False),
        (SITE, {"email": "ada@reunion.example"}, False),
        (SITE, {"email": "ada@union.example@example.org", "email_verified": True}, False),
        (SITE, {"email": [ADA], "email_verified": True}, False),
        (SITE, {"preferred_username": "ada@union.example", "email_verified": True}, False),
        (GOOGLE, {"email": "ada@gmail.com", "email_verified": True}, True),
        (GOOGLE, {"email": ADA, "email_verified": True, "hd": "example.org"}, True),
        (GOOGLE, {"email": ADA, "email_verified": True}, False),
    ],
)
def test_which_addresses_count(issuer, claims, counts):
    provider = OpenIdProvider(issuer, CLIENT, domains=read_domains("@UNION.example, other.example"))
    assert (provider.address_in(claims) is not None) == counts


@pytest.mark.parametrize(
    "text",
    ["id.example.org", "http://id.example.org", "https://a:b@id.example.org", f"{GOOGLE}/.well-known/x", "https://["],
)
def test_what_is_no_issuer(text):
    with pytest.raises(ValueError, match="issuer"):
        read_issuer(text)


@pytest.mark.parametrize("text", ["*", "*.example.org", "ada@example.org", "https://example.org"])
def test_what_is_no_domain(text):
    with pytest.raises(ValueError, match="whole domains"):
        read_domains(text)


def test_a_verification_that_only_the_user_info_has_is_taken_with_its_own_address(real, openid):
    with real.faulty(token={"email": "grace@example.org"}):
        assert address(real, openid) == ADA


def test_the_log_says_why_an_address_does_not_count_and_not_whose_it_is(real, openid, caplog):
    with real.faulty(person={"email_verified": False}), refuses("AddressNotVerified"):
        address(real, openid)
    [line] = [vars(record) for record in caplog.records if record.name == "ballot.auth"]
    assert "email_verified" in line["reason"] and "BALLOT_OIDC_DOMAINS" in line["reason"] and ADA not in repr(line)


def test_documents_that_have_moved_are_followed_only_within_the_origin(real):
    with real.faulty(moved="/index.php/.well-known/openid-configuration"):
        assert address(real, OpenId(OpenIdProvider(real.issuer, CLIENT, SECRET))) == ADA
    for place, named in ((f"http://127.0.0.1:{free_port()}/", "another origin"), ("?again", "in circles")):
        with real.faulty(moved=place), pytest.raises(Refused, match=named):
            begin(real, OpenId(OpenIdProvider(real.issuer, CLIENT, SECRET)))


def test_an_old_login_is_refused_also_if_the_browser_dropped_the_request_for_a_new_one(real, openid, caplog):
    assert "max_age=0" in asyncio.run(openid.url(Attempt.new(SITE), "en"))
    month_ago = int(time.time()) - 30 * 86400
    for auth_time in (month_ago, None):
        with real.faulty(token={"auth_time": auth_time}), refuses("SignInExpired"):
            address(real, openid)
    assert "BALLOT_OIDC_MAX_AGE" in caplog.records[0].reason
    with real.faulty(token={"auth_time": month_ago}):
        assert address(real, OpenId(replace(openid.provider, max_age_s=31 * 86400))) == ADA


def test_a_provider_that_never_tells_the_time_of_a_login_can_be_used(real):
    with real.faulty(token={"auth_time": None}, timeless=True):
        assert address(real, OpenId(OpenIdProvider(real.issuer, CLIENT, SECRET))) == ADA
