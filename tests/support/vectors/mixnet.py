"""The vectors of the mix-net, in the folder `mixnet`. A case that is not `valid` names its `fault`."""

from dataclasses import replace

import msgspec

from ballot.ledger.format.base64url import b64
from ballot.ledger.format.frame import frame, frame_hash, u32, u64
from ballot.schemes.mixnet.voting.ballots import cast_message, check_ballot, make_ballot
from ballot.schemes.mixnet.voting.ceremony import fingerprint, trustee_fingerprint
from ballot.schemes.mixnet.voting.decryption import check_shares, make_shares
from ballot.schemes.mixnet.voting.embedding import pack_choice, unpack_choice, width_of
from ballot.schemes.mixnet.voting.group import (
    BASE,
    ONE,
    check_words,
    generator,
    multiply,
    subtract,
    weights,
    word,
    words,
)
from ballot.schemes.mixnet.voting.keys import ElectionKeys, make_servers_key
from ballot.schemes.mixnet.voting.parts import MixStep, sign_parts, step_start
from ballot.schemes.mixnet.voting.schnorr import prove_knowledge
from ballot.schemes.mixnet.voting.sealing import TEST_PREFIX, check_test, seal
from ballot.schemes.mixnet.voting.shuffle import ShuffleStatement, check_shuffle, make_shuffle
from ballot.schemes.mixnet.voting.steps import finish
from ballot.voting.cryptography.ed25519 import SigningKey
from ballot.voting.definitions.question import InvalidChoice, Question
from ballot.voting.uncast_ballot import BadTest
from tests.support import mixnet as m
from tests.support.mixnet import EID, ELECTION, MixElection, fault_of, fixed_draw, put

START = b"\x5a" * 32
ID, HASH = ELECTION, EID

FRAMES = {
    "attest-mix-step": [HASH, u32(1), u64(7), START, b""],
    "mix-ballot": [HASH, BASE, ID, u32(0), BASE * 2],
    "mix-ballot-fingerprint": [HASH, BASE * 2],
    "mix-ballot-random": [START, HASH, u32(0)],
    "mix-cast": [HASH, ID, b"", u32(0), b"ballot"],
    "mix-ceremony": [ID, u32(1), u32(1), b"Ada", b"enrolment"],
    "mix-complaint": [HASH, u32(2)],
    "mix-confirmation": [HASH],
    "mix-deal": [HASH, u32(1), b"body"],
    "mix-dealer": [HASH, u32(1), b"shares"],
    "mix-enrolment": [ID, b"Ada", b"body"],
    "mix-generator": [u32(0)],
    "mix-input": [HASH],
    "mix-input-ballot": [HASH, ID, u32(0), b"ballot"],
    "mix-lot": [HASH, START, BASE],
    "mix-lot-point": [HASH, START],
    "mix-pad": [HASH, u32(1), u32(2), BASE, BASE],
    "mix-part": [HASH, b"data"],
    "mix-part-signature": [HASH],
    "mix-point": [HASH, u32(0)],
    "mix-schnorr": [HASH, BASE, BASE],
    "mix-receipt": [b"header", b"public"],
    "mix-secret": [HASH, ID, b"signing"],
    "mix-servers": [ID, HASH, START],
    "mix-shares": [START, BASE, HASH],
    "mix-shares-challenge": [HASH, BASE, BASE],
    "mix-shuffle": [START, BASE, u32(0), u32(1), u32(3), HASH, HASH],
    "mix-shuffle-challenge": [START, HASH],
    "mix-step": [HASH, b"shuffle", u32(0), START],
    "mix-transcript": [HASH, b"deal"],
    "mix-trustee": [ID, b"Ada", b"keys"],
    "mix-weight": [HASH, u32(0)],
}


def case(name, expected, found, **fields):
    assert found == expected, (name, found)
    return {"name": name, **fields, "valid": not found, **({"fault": found} if found else {})}


def group():
    points = [("the base point", "", BASE), *((name, "InvalidPoint", point) for name, point in m.invalid_points())]
    return {
        "about": "whether `point` is valid; `generators` from number 0; `weights` from number 0 for `seed`",
        "generators": [generator(index) for index in range(8)],
        "seed": START,
        "weights": list(words(finish(weights(START, 3)))),
        "cases": [case(name, fault, fault_of(check_words, point, 1, 0), point=point) for name, fault, point in points],
    }


def forged_keys(keys):
    """(title, fault, keys) for 2 of 3 trustees."""
    ceremony, (first, second, third) = keys.ceremony, keys.deals
    draw, trustee = fixed_draw("forged keys"), m.secrets_of(3)
    rogue = put(third[:-64], 0, subtract(subtract(BASE, word(first, 0)), word(second, 0)))
    rogue += trustee.signing.sign(frame("mix-deal", ceremony.context, u32(3), rogue))
    for title, fault, deal in [
        ("a dealer cancels the others' keys", "PossessionProof", rogue),
        ("a deal by another trustee", "TrusteeSignature", second),
        ("a deal of another attempt", "TrusteeSignature", replace(ceremony, attempt=2).deal(trustee, draw)),
        ("a deal is exchanged after the confirmations", "TrusteeSignature", ceremony.deal(trustee, draw)),
        ("a commitment outside the subgroup", "InvalidPoint", m.shifted(third, 1, m.ORDER_8)),
    ]:
        yield title, fault, replace(keys, deals=[first, second, deal])
    yield "a confirmation is missing", "InvalidCeremony", replace(keys, confirmations=keys.confirmations[:2])
    yield "a trustee is renamed", "TrusteeSignature", replace(keys, ceremony=replace(ceremony, names=["A", "B", "C"]))
    signing, transcript = keys.servers_key[:32], ceremony.transcript(keys.deals)
    proof = prove_knowledge(frame_hash("mix-servers", ELECTION, transcript, signing), [ONE], draw)
    for title, servers in {
        "the servers cancel the trustees' key": signing + subtract(BASE, ceremony.public_key(keys.deals)) + proof,
        "the servers' key of another election": make_servers_key(m.SERVERS_SEED, bytes(16), transcript, draw),
        "the servers' key of another transcript": make_servers_key(m.SERVERS_SEED, ELECTION, bytes(32), draw),
        "another signing key for the servers": put(keys.servers_key, 0, trustee.signing.public),
    }.items():
        yield title, "PossessionProof", replace(keys, servers_key=servers)
    body = put(ceremony.enrolments[2][:-64], 2, subtract(BASE, word(ceremony.enrolments[0], 2)))
    body += trustee.signing.sign(frame("mix-enrolment", ELECTION, ceremony.names[2].encode(), body))
    independent = replace(ceremony, k=3, enrolments=[*ceremony.enrolments[:2], body])
    yield (
        "an enrolment cancels another",
        "PossessionProof",
        ElectionKeys(ELECTION, independent, [], [], keys.servers_key),
    )


def listed(keys):
    """The keys as a definition has them."""
    ceremony = keys.ceremony
    trustees = [
        {"name": name, "enrolment": data} for name, data in zip(ceremony.names, ceremony.enrolments, strict=True)
    ]
    for field, values in (("deal", keys.deals), ("confirmation", keys.confirmations)):
        for trustee, value in zip(trustees, values, strict=False):
            trustee[field] = value
    fields = {"election": keys.election, "k": ceremony.k, "scope": ceremony.scope, "attempt": ceremony.attempt}
    return {**fields, "trustees": trustees, "servers": keys.servers_key}


def keys_():
    cases = []
    for k, n in ((1, 1), (2, 2), (2, 3), (3, 5)):
        election = MixElection.of(k, n)
        keys, ceremony = election.keys, election.keys.ceremony
        derived = {
            "seeds": [m.SERVERS_SEED, *map(m.trustee_seed, ceremony.numbers)],
            "context": ceremony.context,
            "transcript": ceremony.transcript(keys.deals),
            "fingerprint": fingerprint(ceremony.transcript(keys.deals)),
            "first_trustee_fingerprint": trustee_fingerprint(ELECTION, ceremony.names[0], ceremony.enrolments[0]),
            "secret_shares": [holder.share for holder in election.holders],
            "public_shares": [keys.public_share(number) for number in range(n + 1)],
            "key": keys.public_key,
            **({"complaint_of_1_about_2": ceremony.complain(m.secrets_of(1), 2)} if k < n else {}),
        }
        cases.append(case(f"{k} of {n}", "", fault_of(keys.check), **listed(keys), **derived))
    for title, fault, keys in forged_keys(m.make_keys(2, 3)):
        cases.append(case(title, fault, fault_of(keys.check), **listed(keys)))
    about = "keys as in a definition; seeds and shares by holder; labels `enrolment J`, `deal J` and `servers`"
    return {"about": about, "cases": cases}


def choices():
    options = ["Ada", "Bo", "Cy"]
    plurality = Question("?", "plurality", options, 1)
    written = Question("?", "stv", options, 3, write_ins=2)
    others = [
        (Question("?", "motion", options, 1), [2]),
        (Question("?", "approval", options, 2), []),
        (Question("?", "irv", options, 3), [-1, -2, 0]),
        (Question("?", "meek", options, 3), [2, 0]),
        (Question("?", "schulze", options, 3), [3, -1, 1]),
        (Question("?", "score", options, 3, {"max_score": 100}), [100, 0, -1]),
        (Question("?", "star", options, 3), [5, 0, 1]),
        (Question("?", "majority_judgement", options, 3, grades=["good", "bad"]), [1, -1, 0]),
    ]
    cases = []
    for name, questions, answers in [
        ("one mark", [plurality], [[1]]),
        ("blank", [plurality], [[]]),
        ("written names", [written, plurality], [["zoë", 2, "x" * 64], [0]]),
        ("the other methods", [question for question, _ in others], [answer for _, answer in others]),
    ]:
        fields = {"questions": msgspec.to_builtins(questions), "width": width_of(questions)}
        cases.append({"name": name, **fields, "plaintext": pack_choice(questions, answers), "answers": answers})
        cases[-1]["valid"] = unpack_choice(questions, cases[-1]["plaintext"]) == answers
    for name, question, start in [
        ("no such option", plurality, b"\x06"),
        ("a skipped rank in another method than irv", plurality, b"\x02"),
        ("padding that is not zero", plurality, b"\x03\x01"),
        ("a name where none may be written", plurality, b"\xff"),
        ("a mark after a gap", written, b"\x03\x00\x04"),
        ("an option twice", written, b"\x03\x03"),
        ("an empty name", written, b"\xff"),
        ("a name without its mark", written, b"\x03\0\0ada"),
        ("a name that is not UTF-8", written, b"\xff\0\0\xed\xa0\x80"),
        ("a zero byte in a name", written, b"\xff\0\0a\0b"),
        ("a name that is too long in a document", written, b"\xff\0\0" + b'"' * 33),
    ]:
        plaintext = start.ljust(30 * width_of([question]), b"\0")
        try:
            unpack_choice([question], plaintext)
            fault = ""
        except InvalidChoice:
            fault = "InvalidChoice"
        fields = {"questions": msgspec.to_builtins([question]), "width": width_of([question]), "plaintext": plaintext}
        cases.append(case(name, "InvalidChoice", fault, **fields))
    return {"about": "`plaintext` holds the `answers` to the `questions`", "cases": cases}


def ballots():
    context, voter, holder = MixElection.of().context, m.voter_id(1), m.voter_id(2)
    plaintext, key = bytes(range(60)), SigningKey(START)
    ballot = make_ballot(context, voter, 0, plaintext, fixed_draw("ballot"))
    signed = {
        "signer": key.public,
        "signature": key.sign(cast_message(EID, voter, b"", 0, ballot)),
        "holder": holder,
        "holder_signature": key.sign(cast_message(EID, voter, holder, 0, ballot)),
    }
    fault = fault_of(check_ballot, context, voter, 0, ballot)
    cases = [case("honest", "", fault, plaintext=plaintext, ballot=ballot, **signed)]
    for title, fault, forged in m.forged_ballots(context, voter, ballot):
        cases.append(case(title, fault, fault_of(check_ballot, context, voter, 0, forged), ballot=forged))
    about = "a `ballot` of this voter; label `ballot`; `signer` signs it both as the voter and as the `holder`"
    return {
        "about": about,
        "eid": EID,
        "key": context.key,
        "width": 2,
        "voter": voter,
        "weight_class": 0,
        "cases": cases,
    }


def ballot_tests():
    options, voter = ["Ada", "Bo", "Cy"], m.voter_id(1)
    plurality = [Question("?", "plurality", options, 1)]
    wide = [Question("?", "stv", options, 3, write_ins=2), *plurality]
    context = replace(MixElection.of().context, width=1)
    cases = []
    for name, questions, answers in [
        ("one mark", plurality, [[1]]),
        ("blank", plurality, [[]]),
        ("five pieces, with zeros between the marks", wide, [["zoë", 2], [0]]),
    ]:
        own = replace(context, width=width_of(questions))
        plaintext = pack_choice(questions, answers)
        to_test, to_cast = (seal(own, voter, 0, plaintext, START) for _ in range(2))
        test = to_test.test()
        assert check_test(own, questions, test) == (to_cast.fingerprint, answers)
        sealed = {"answers": answers, "ballot": to_cast.release(), "fingerprint": to_cast.fingerprint}
        cases.append(case(name, "", "", questions=msgspec.to_builtins(questions), test=test, **sealed))
    for name, fault, test in forged_tests(cases[0]["test"]):
        try:
            check_test(context, plurality, test)
            found = ""
        except BadTest as error:
            found = error.name
        cases.append(case(name, fault, found, questions=msgspec.to_builtins(plurality), test=test))
    about = "with this `seed`, the `answers` give the `ballot` of this voter, its `fingerprint` and its `test`"
    common = {"eid": EID, "key": context.key, "seed": START, "voter": voter, "weight_class": 0}
    return {"about": about, **common, "cases": cases}


def forged_tests(honest):
    """(title, fault, text) for one question with three options."""
    yield "nothing", "MalformedTest", ""
    yield "no prefix", "MalformedTest", honest.removeprefix(TEST_PREFIX)
    yield "another version", "MalformedTest", honest.replace("-1.", "-2.")
    yield "a link", "MalformedTest", f"https://example.org/#{honest}"
    yield "padding", "MalformedTest", f"{honest}="
    for name, fault, data in [
        ("a short seed", "MalformedTest", EID + START[1:]),
        ("a trailing zero", "MalformedTest", EID + START + b"\x04\0"),
        ("another election", "OtherElection", START + START + b"\x04"),
        ("no such option", "InvalidChoice", EID + START + b"\x06"),
        ("a byte after the marks", "InvalidChoice", EID + START + b"\x04\x01"),
        ("more than the ballot holds", "InvalidChoice", EID + START + b"\x04" + bytes(29) + b"\x04"),
    ]:
        yield name, fault, TEST_PREFIX + b64(data)


def shuffles():
    election = MixElection.of()
    rows = bytes(election.begin([[b"a", b"b", b"c"]]).lists[0])
    whole = ShuffleStatement(START, 0, election.context.key, 2, rows)
    cases = []

    def add(name, fault, statement, data):
        fields = {"width": statement.width, "rows": statement.rows, "data": data}
        cases.append(case(name, fault, fault_of(check_shuffle, statement, data), **fields))

    for name, statement in {
        "three rows": whole,
        "six rows of one piece": replace(whole, width=1),
        "one row": replace(whole, rows=rows[:128]),
        "no row": replace(whole, rows=b""),
    }.items():
        add(name, "", statement, finish(make_shuffle(statement, fixed_draw("shuffle"))))
    add("rows are added to an empty list", "WrongLength", replace(whole, rows=b""), cases[0]["data"])
    for title, fault, data in m.forged_shuffles(whole):
        add(title, fault, whole, data)
    about = "`data` is a shuffle of one list of `rows`; label `shuffle`"
    return {"about": about, "start": START, "key": whole.key, "weight_class": 0, "cases": cases}


def shares():
    points, secret = b"".join(map(generator, range(3))), MixElection.of().holders[1].share
    honest = finish(make_shares(START, points, secret, fixed_draw("shares")))
    cases = [
        case(title, fault, fault_of(check_shares, START, points, multiply(secret), data), data=data)
        for title, fault, data in [("honest", "", honest), *m.forged_shares(START, points, secret)]
    ]
    fields = {"start": START, "points": points, "secret_share": secret, "public_share": multiply(secret)}
    return {"about": "`data` has the shares of the `points`, and their proof; label `shares`", **fields, "cases": cases}


def counts():
    cases = []
    for name, k, n, classes, shufflers, decryptors in [
        ("2 of 3", 2, 3, [[b"yes", b"no", b"yes"], [], [b"x" * 60]], (0, 3, 1), (0, 2, 3)),
        ("2 of 2", 2, 2, [[b"yes", b"no"]], (0, 2, 1), (0, 1, 2)),
        ("no ballot", 1, 1, [[]], (0, 1), (0, 1)),
    ]:
        election = MixElection.of(k, n)
        mix, steps = election.begin(classes), []
        for kind, author in [*(("shuffle", j) for j in shufflers), *(("shares", j) for j in decryptors)]:
            step = election.step(mix, kind, author, fixed_draw(f"{kind} {author}"))
            start = step_start(EID, kind, author, mix.previous)
            steps.append({**vars(step), "previous": mix.previous, "start": start})
            mix = finish(mix.accept(step))
        casts = [
            dict(zip(("voter", "weight_class", "ballot"), cast, strict=True)) for cast in election.ballots(classes)
        ]
        common = {**listed(election.keys), "classes": len(classes), "ballots": casts, "input": mix.input}
        plaintexts = [finish(mix.plaintexts(at)) for at in range(len(classes))]
        cases.append(case(name, "", "", **common, steps=steps, plaintexts=plaintexts, lot=mix.lot_seed()))
        if name == "2 of 2":
            cases += forged_counts(election, classes, common, steps)
    about = (
        "a count with the seeds of keys.json; the last step of a case with a `fault` is refused; labels `KIND AUTHOR`"
    )
    return {"about": about, "eid": EID, "width": 2, "cases": cases}


def forged_counts(election, classes, common, steps):
    def follow(chosen):
        mix = election.begin(classes)
        for step in chosen:
            mix = finish(mix.accept(MixStep(step["kind"], step["author"], step["data"], step["signatures"])))

    def signed(step, signer):
        return {**step, "signatures": finish(sign_parts(election.holders[signer].signing, step["start"], step["data"]))}

    copied = {**steps[1], "author": 1, "start": step_start(EID, "shuffle", 1, steps[1]["previous"])}
    for title, fault, chosen in [
        ("a trustee shuffles first", "StepOutOfTurn", steps[1:2]),
        ("shares after too few shuffles", "StepOutOfTurn", [*steps[:2], steps[3]]),
        ("a trustee's shares before the servers'", "StepOutOfTurn", [*steps[:3], steps[4]]),
        ("a trustee signs for the servers", "StepSignature", [signed(steps[0], 1)]),
        ("a trustee signs another's shuffle", "ShuffleProof", [steps[0], signed(copied, 1)]),
    ]:
        yield case(title, fault, fault_of(follow, chosen), **common, steps=chosen)


def parts():
    key, cases = SigningKey(START), []
    for length in (0, 1 << 18, (1 << 18) + 1):
        signatures = finish(sign_parts(key, EID, bytes(length)))
        cases.append({"length": length, "signatures": signatures, "valid": True})
    cases.append({**cases[-1], "signatures": signatures[::-1], "valid": False, "fault": "StepSignature"})
    about = "the `signatures` of the parts of a step whose data is `length` zero bytes"
    return {"about": about, "start": EID, "secret": START, "signer": key.public, "cases": cases}


MAKERS = {
    "group": group,
    "keys": keys_,
    "choices": choices,
    "ballots": ballots,
    "tests": ballot_tests,
    "shuffles": shuffles,
    "shares": shares,
    "parts": parts,
    "counts": counts,
}
