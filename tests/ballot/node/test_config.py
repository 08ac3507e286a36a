"""Settings: what is wrong is named, what is secret is never shown."""

import os
import re
from pathlib import Path
from unittest.mock import Mock

import pytest
from psycopg.conninfo import conninfo_to_dict

from ballot.keepalives import POSTGRES_OPTIONS
from ballot.keys.certificates import pem
from ballot.keys.make import dump_genesis
from ballot.ledger.format import rsa
from ballot.node.config import ConfigError, Settings, read_settings
from tests.support.node_settings import COMPLETE, settings
from tests.world.keys import long_key, node_key
from tests.world.log import genesis

NEVER_IDLE = {"options": "-c idle_session_timeout=0"}
KEEPALIVES = {name: str(value) for name, value in POSTGRES_OPTIONS.items()}


def test_a_complete_environment_is_read() -> None:
    found = settings(LISTEN="0.0.0.0:7100", HTTP="[::1]:8080", WORKERS="4", MUTEX="0", CLOCK_OFFSET_US="-5")
    assert found.node == 2
    assert found.peers == {1: ("one", 7100), 3: ("three", 7100)}
    assert found.listen == ("0.0.0.0", 7100)
    assert found.http == ("[::1]", 8080)
    assert (found.workers, found.mutex, found.clock_offset_us) == (4, False, -5)
    assert found.socket == Path("/var/lib/ballot/node.sock")


@pytest.mark.parametrize("name", ["NODE", "DSN", "REDIS_URL", "STATE"])
def test_a_missing_or_empty_setting_is_named(name: str) -> None:
    without = {key: value for key, value in COMPLETE.items() if key != f"BALLOT_{name}"}
    for environment in (without, without | {f"BALLOT_{name}": ""}):
        with pytest.raises(ConfigError, match=f"BALLOT_{name}"):
            read_settings(environment)


WRONG = {
    "NODE": ["0", "-1", "one"],
    "PEERS": ["one:7100", "1=one", "1=one:port", "x=one:7100", "\N{SUPERSCRIPT TWO}=one:7100", "1=one:7100,1=two:7100"],
    "LISTEN": ["7100", ":7100", "host:65536", "host:\N{SUPERSCRIPT TWO}"],
    "HTTP": ["host:"],
    "WORKERS": ["two", "0"],
    "CLOCK_OFFSET_US": ["1.5"],
    "LOG_LEVEL": ["loud"],
    "ACCEPT_RECOVERY": ["yes", "a" * 63, "a" * 66, "g" * 64, f"{'a' * 64};{'b' * 64}"],
    "MUTEX": ["yes", "2"],
    "MEMBERS_ONLY": [""],
    "MAIL_PER_DAY": ["2.000", "2,000", "-1"],
    "WITNESSES": ["witness.example/w1"],
}


@pytest.mark.parametrize(("name", "value"), [(name, value) for name, values in WRONG.items() for value in values])
def test_a_setting_that_makes_no_sense_is_named(name: str, value: str) -> None:
    with pytest.raises(ConfigError, match=f"BALLOT_{name}"):
        settings(**{name: value})


@pytest.mark.parametrize(
    ("name", "value", "cause"),
    [("WORKERS", "two", "a whole number .* not 'two'"), ("ELECTION_MS", "99", ">= 100"), ("MUTEX", "on", "1 or 0")],
)
def test_a_refusal_gives_its_cause(name: str, value: str, cause: str) -> None:
    with pytest.raises(ConfigError, match=f"^BALLOT_{name}: .*{cause}"):
        settings(**{name: value})


def test_the_log_is_closed_unless_it_is_opened() -> None:
    assert settings().members_only and not settings(MEMBERS_ONLY="0").members_only


def test_an_empty_variable_leaves_the_default() -> None:
    assert settings(WORKERS="", LISTEN="", MAIL_RATE="", MAILBOX="") == settings()


def test_the_manual_has_every_setting_with_its_default():
    page = (Path(__file__).parents[3] / "docs/reference/settings.md").read_text()
    defaults = dict(re.findall(r"^\| `BALLOT_(\w+)` \| (.*?) \|", page, re.MULTILINE))
    environment = Mock(wraps=COMPLETE | {"BALLOT_OIDC_ISSUER": "https://id.example.org", "BALLOT_OIDC_CLIENT": "ours"})
    read_settings(environment)
    names = [call.args[0].removeprefix("BALLOT_") for call in environment.get.call_args_list]
    assert set(defaults) == set(names) - {"LOCAL"}  # Only `ballot up` sets that one.
    values = {name: text.strip("`") for name, text in defaults.items() if re.fullmatch(r"\d+|`[^`]+`", text)}
    assert "WORKERS" in values and settings(**values) == settings()


def test_no_secret_is_in_the_text_of_the_settings() -> None:
    for text in (repr(settings()), str(settings())):
        assert "secret" not in text.replace("secrets=", "").replace("/run/secrets", "")


# -- secrets in files


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    """The secrets of one node in two folders, as an operator may lay them out."""
    own, shared = tmp_path / "own", tmp_path / "shared"
    own.mkdir()
    shared.mkdir()
    (own / "rsa_private").write_bytes(rsa.dump_private(long_key(1)))
    (shared / "data_key").write_bytes(b"k" * 32)
    (shared / "genesis").write_bytes(dump_genesis(genesis()))
    return tmp_path


def in_folders(folder: Path, **changes: str) -> Settings:
    return settings(SECRETS=os.pathsep.join((str(folder / "own"), str(folder / "shared"))), **changes)


def test_a_secret_is_found_in_the_first_folder_that_has_it(folder: Path) -> None:
    assert in_folders(folder).secret("data_key") == b"k" * 32
    (folder / "own" / "data_key").write_bytes(b"own")
    assert in_folders(folder).secret("data_key") == b"own"
    with pytest.raises(ConfigError, match="otp_key"):
        in_folders(folder).secret("otp_key")


def test_a_secret_that_cannot_be_used_is_named_and_not_shown(folder: Path) -> None:
    (folder / "shared" / "data_key").write_bytes(b"topsecret")
    with pytest.raises(ConfigError, match="data_key") as error:
        in_folders(folder).vault()
    assert "topsecret" not in str(error.value)
    (folder / "shared" / "data_key").write_bytes(b"k" * 32)
    for bad in (b"topsecret", rsa.dump_private(long_key(1))):
        (folder / "own" / "ed25519_private").write_bytes(bad)
        with pytest.raises(ConfigError, match="ed25519_private") as error:
            in_folders(folder).node_settings()
        assert "topsecret" not in str(error.value)


def test_no_secret_is_in_the_text_of_what_a_node_is_given(folder: Path) -> None:
    (folder / "own" / "ed25519_private").write_bytes(pem(node_key(1)))
    for name in ("tls_certificate", "tls_key", "ca_certificate"):
        (folder / "own" / name).write_bytes(b"")
    node = in_folders(folder).node_settings()
    assert node.keys.ed25519.private_bytes_raw() == node_key(1).private_bytes_raw()
    text = repr(node)
    assert "dsn-secret" not in text
    assert "PrivateKey" not in text
    assert "Vault" not in text


# -- passwords in files of their own


@pytest.fixture
def passwords(folder: Path) -> Path:
    (folder / "own" / "postgres_password").write_text("p'w \\1\n")
    (folder / "shared" / "redis_password").write_text("r:w/1")
    (folder / "shared" / "smtp_password").write_text("s@w")
    return folder


def test_a_password_that_is_not_in_the_environment_comes_from_its_secret(passwords: Path) -> None:
    found = in_folders(
        passwords, DSN="host=db user=ballot", REDIS_URL="redis://cache:6379/0", SMTP_URL="smtp://user@mail:587"
    )
    assert conninfo_to_dict(found.dsn) == KEEPALIVES | NEVER_IDLE | {
        "host": "db",
        "user": "ballot",
        "password": "p'w \\1",
    }
    assert found.redis_url == "redis://:r%3Aw%2F1@cache:6379/0"
    assert (found.smtp_url, found.smtp_password) == ("smtp://user@mail:587", "s@w")


def test_a_password_in_the_environment_goes_before_the_secret(passwords: Path) -> None:
    found = in_folders(passwords)
    assert conninfo_to_dict(found.dsn) == KEEPALIVES | NEVER_IDLE | conninfo_to_dict(COMPLETE["BALLOT_DSN"])
    assert found.redis_url == COMPLETE["BALLOT_REDIS_URL"]
    assert found.smtp_url == COMPLETE["BALLOT_SMTP_URL"]
    nobody = "smtp+plain://mail:25"
    assert in_folders(passwords, SMTP_URL=nobody).smtp_url == nobody


def test_a_provider_has_its_secret_from_a_file_and_never_shows_it(folder: Path) -> None:
    (folder / "shared" / "oidc_secret").write_text("topsecret\r\n")
    assert in_folders(folder, OIDC_ISSUER="", OIDC_CLIENT="", OIDC_ONLY="0").provider is None
    found = in_folders(folder, OIDC_ISSUER="https://id.example.org", OIDC_CLIENT="ballot", OIDC_ONLY="1")
    assert found.provider is not None and "topsecret" not in repr(found)
    assert (found.provider.secret, found.provider.label, found.provider.only) == ("topsecret", "id.example.org", True)


@pytest.mark.parametrize(
    ("given", "named"),
    [
        ({"OIDC_ONLY": "1"}, "ISSUER"),
        ({"OIDC_CLIENT": "ballot"}, "ISSUER"),
        ({"OIDC_MAX_AGE": "a day"}, "MAX_AGE"),
        ({"OIDC_ISSUER": "https://id.example.org"}, "CLIENT"),
        ({"OIDC_ISSUER": "https://id.example.org", "OIDC_CLIENT": "ballot", "OIDC_DOMAINS": "*"}, "DOMAINS"),
    ],
)
def test_half_a_provider_is_refused(given: dict[str, str], named: str) -> None:
    with pytest.raises(ConfigError, match=f"^BALLOT_OIDC_{named}"):
        settings(**given)


def test_a_connection_string_that_is_none_is_named_and_not_shown(passwords: Path) -> None:
    with pytest.raises(ConfigError, match="BALLOT_DSN") as error:
        in_folders(passwords, DSN="host=db topsecret")
    assert "topsecret" not in str(error.value)
