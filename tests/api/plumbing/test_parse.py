"""Bytes to typed requests and back: one spelling only."""

import asyncio
import re
from datetime import UTC, datetime, timedelta, timezone
from typing import Annotated, Literal

import msgspec
import pytest
from falcon.asgi import Request
from falcon.testing import ASGIRequestEventEmitter, create_scope

from ballot.http.plumbing.parse import (
    B64,
    GONE,
    B64Converter,
    Input,
    Nothing,
    b64_pattern,
    decode,
    doc,
    encode,
    matching,
    read_body,
    read_query,
)
from ballot.http.plumbing.problems import Refused
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.moment import from_time, to_time
from tests.support.services import ask, refusal, refuses


class Shape(msgspec.Struct, forbid_unknown_fields=True):
    data: B64
    number: Annotated[int, msgspec.Meta(ge=0, le=9)] = 0
    at: datetime | None = None
    inner: dict[str, int] = {}


@pytest.mark.parametrize("text", ["YQ==", "YR", "Y", "a b", "-_+/", "Y\n", "é", "AA AA", "YQ="])
def test_any_other_spelling_of_base64url_is_refused(text: str) -> None:
    with pytest.raises(ValueError):
        unb64(text)


def test_a_route_takes_exactly_so_many_bytes() -> None:
    convert = B64Converter(16).convert
    assert convert(b64(bytes(16))) == bytes(16)
    assert [convert(b64(bytes(15))), convert(b64(bytes(17))), convert("nothing like it")] == [None, None, None]


def test_the_pattern_of_base64url_is_its_one_spelling() -> None:
    for length in range(1, 40):
        for data in (bytes(length), b"\xff" * length, bytes(range(length))):
            assert unb64(b64(data), length) == data
            assert re.fullmatch(b64_pattern(length), b64(data)) and re.fullmatch(b64_pattern(), b64(data))
            assert not re.fullmatch(b64_pattern(length + 1), b64(data))
        whole = b64(bytes(length))
        others = [whole + "=", whole + "A", whole[:-1] + "=", *([whole[:-1] + "B"] if length % 3 else [])]
        assert not any(re.fullmatch(b64_pattern(length), other) for other in others)


def test_a_body_is_read_and_written() -> None:
    data = b'{"data":"AAE","number":3,"at":"2017-11-07T20:00:00.123456Z","inner":{"a":1}}'
    body = decode(Shape, data)
    assert (body.data, body.number, body.inner) == (b"\x00\x01", 3, {"a": 1})
    assert encode(body) == data


@pytest.mark.parametrize(
    "data",
    [
        *(b"", b"[]", b"null", b"[" * 100_000, b'{"a":' * 100_000, b'\xef\xbb\xbf{"data":"AAE"}'),
        *(b'{"data":"AAE","more":1}', b'{"number":1}', b'{"data":"AAE="}', b'{"data":1}', b'{"data":"AAE"} ,'),
        *(b'{"data":"\xff"}', b'{"data":"\\ud800"}'),
        *(b'{"data":"AAE","data":"AAE"}', b'{"data":"AAE","d\\u0061ta":"AAI"}'),
        *(b'{"data":"AAE","number":1,"number":2}', b'{"data":"AAE","inner":{"a":1,"a":2}}'),
        *(
            b'{"data":"AAE","number":%s}' % number
            for number in (b'"1"', b"1.5", b"1e400", b"9" * 5000, b"NaN", b"-1.0", b"10.0", b"true", b"[3.0]")
        ),
    ],
    ids=lambda data: repr(data[:40]),
)
def test_a_malformed_body_is_refused(data: bytes) -> None:
    with refuses("MalformedBody"):
        decode(Shape, data)


def test_a_refusal_does_not_quote_the_body() -> None:
    with pytest.raises(Exception) as caught:
        decode(Shape, b'{"data":"hidden secret"}')
    assert "hidden" not in str(caught.value)


def test_a_whole_number_may_be_written_as_a_fraction_of_nothing() -> None:
    """RFC 8259 has one kind of number, and JSON Schema calls 3.0 an integer."""
    for text in (b"3", b"3.0", b"30e-1", b"0.3e1"):
        assert decode(Shape, b'{"data":"AAE","number":%s}' % text).number == 3


def test_times_go_there_and_back_to_the_microsecond_from_any_zone() -> None:
    moment = datetime(2017, 11, 7, 20, 0, 0, 123456, tzinfo=UTC)
    assert from_time(moment) == from_time(moment.astimezone(timezone(timedelta(hours=-6)))) == 1510084800123456
    assert to_time(1510084800123456) == moment
    assert (from_time(None), to_time(0)) == (0, None)


# -- reading a body


def request(body: bytes, chunk: int = 4, headers: dict[str, str] | None = None) -> Request:
    """It does not say how long its body is, unless a header does."""
    return Request(create_scope(method="POST", headers=headers), ASGIRequestEventEmitter(body, chunk_size=chunk))


@pytest.mark.parametrize("chunk", [1, 3, 4, 100])
async def test_a_body_in_chunks_is_read_whole_unless_it_is_too_large(chunk: int) -> None:
    assert await read_body(request(b"12345678", chunk), 8) == b"12345678"
    with refuses("BodyTooLarge"):
        await read_body(request(b"123456789", chunk), 8)


def test_a_packed_body_is_refused_unread() -> None:
    answer = ask("POST", "/api/auth/login", headers={"Content-Encoding": "gzip"}, body=b"x")
    assert (refusal(answer), answer.headers["accept-encoding"]) == ("415 WrongContentType", "identity")


async def test_half_a_body_is_no_body() -> None:
    """The framework hands out what came so far as if it were all."""
    gone = request(b"one,1\n")
    gone.scope[GONE] = True
    for half in (gone, request(b"12345", headers={"Content-Length": "9"})):
        with refuses("RequestTimeout"):
            await read_body(half, 100)


async def test_a_body_that_trickles_is_given_up(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("ballot.http.plumbing.parse.BODY_TIMEOUT_S", 0.05)

    async def drip() -> dict[str, object]:
        await asyncio.sleep(0.01)
        return {"type": "http.request", "body": b"x", "more_body": True}

    with refuses("RequestTimeout"):
        await read_body(Request(create_scope(method="POST"), drip), 10**6)


Floor = Annotated[str, matching("^[0-9]$", "a floor")]
Door = Annotated[str, matching("^[0-9]$", "a door")]


class Flat(msgspec.Struct, rename="camel"):
    floor: Floor = "0"
    front_door: Annotated[Door, doc("Where to ring.")] | None = None


class House(msgspec.Struct):
    flats: list[Flat] = []
    doors: dict[Floor, Door] = {}
    entrance: tuple[Floor, Door] | None = None


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        ({"flats": [{}, {"floor": "x"}]}, "a floor - at `$.flats[1].floor`"),
        ({"flats": [{"frontDoor": "x"}]}, "a door - at `$.flats[0].frontDoor`"),
        ({"doors": {"x": "1"}}, "a floor - at `key` in `$.doors`"),
        ({"doors": {"1": "x"}}, "a door - at `$.doors[...]`"),
        ({"entrance": ["1", "x"]}, "a door - at `$.entrance[1]`"),
    ],
)
def test_fields_with_the_same_pattern_keep_their_own_words(body: object, expected: str) -> None:
    with pytest.raises(Refused) as refused:
        decode(House, encode(body))
    assert refused.value.detail == f"Expected {expected}"


class Choices(msgspec.Struct):
    way: Annotated[Literal["code", "mail"], doc("How voters sign in.")] | None = None
    others: list[Choices] = []


@pytest.mark.parametrize(
    ("body", "field"), [({"way": "post"}, "/way"), ({"others": [{}, {"way": "x - at `$.y`"}]}, "/others/1/way")]
)
def test_a_wrong_choice_is_refused_with_its_field_and_the_allowed_values(body, field):
    with pytest.raises(Refused, match="one of 'code', 'mail'") as error:
        decode(Choices, encode(body))
    assert error.value.grounds == {"field": field, "values": {"allowed": ["code", "mail"]}}


def test_so_is_a_wrong_choice_in_a_query():
    with pytest.raises(Refused, match="one of 'code', 'mail'") as error:
        read_query(Request(create_scope(query_string="way=post"), ASGIRequestEventEmitter()), Choices)
    assert (error.value.refusal, error.value.grounds["field"]) == ("BadParameter", "/way")


class Plan(Input, frozen=True):
    opens_at: str = ""
    steps: list[Plan] | None = None


@pytest.mark.parametrize(
    ("body", "detail"),
    [
        ({"opensAt": ""}, "`opensAt`: did you mean `opens_at`?"),
        ({"steps": [{"STEP": []}]}, "`STEP`: did you mean `steps`? - at `$.steps[0]`"),
        ({"startTime": ""}, "`startTime`: the fields are `opens_at`, `steps`"),
        ({"a\nb": ""}, "`a\nb`: the fields are `opens_at`, `steps`"),
    ],
)
def test_an_unknown_field_is_refused_with_the_nearest_known_one_or_with_all(body, detail):
    with pytest.raises(Refused) as error:
        decode(Plan, encode(body))
    assert (error.value.refusal, error.value.detail) == ("MalformedBody", f"Object contains unknown field {detail}")


def test_so_is_an_unknown_parameter_and_a_field_where_none_is_taken():
    with pytest.raises(Refused, match="did you mean `opens_at`"):
        read_query(Request(create_scope(query_string="open_at=1"), ASGIRequestEventEmitter()), Plan)
    with pytest.raises(Refused, match="no field is expected"):
        decode(Nothing, b'{"force": true}')
