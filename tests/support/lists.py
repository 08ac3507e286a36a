"""Lists of voters as people have them, each with its right reading. Command and API must agree with it."""

from dataclasses import dataclass, field
from datetime import date
from io import BytesIO
from pathlib import Path
from statistics import correlation
from typing import Any

import openpyxl
from click.testing import CliRunner

from ballot.cli import main

ROLLS = Path(__file__).parents[1] / "data" / "rolls"
A, B, C, ADA, GRACE, JOAN = (f"{name}@example.org" for name in ("a", "b", "c", "ada", "grace", "joan"))
ONE_EACH, WEIGHTED = {A: 1, B: 1}, {A: 12, B: 3}


@dataclass(frozen=True)
class Case:
    """`refused`: lines and their causes. `asks`: what must be chosen first; `chosen` is the answer, or a correction.

    `voters`: the weight behind each address. `members`: number|name|address|weight|group|postal lines, if they matter.
    """

    content: str | bytes
    voters: dict[str, float]
    refused: dict[int, str] = field(default_factory=dict)
    asks: str = ""
    chosen: dict[str, str] = field(default_factory=dict)
    members: list[str] | None = None

    @property
    def data(self) -> bytes:
        return self.content.encode() if isinstance(self.content, str) else self.content


def asking(content: str | bytes, voters: dict[str, float], **chosen: str) -> Case:
    return Case(content, voters, {}, next(iter(chosen)), chosen)


def naming(
    content: str | bytes, *members: str, refused: dict[int, str] | None = None, asks: str = "", **chosen: str
) -> Case:
    voters: dict[str, float] = {}
    for _, _, address, weight, *_ in (member.split("|") for member in members):
        if address:
            voters[address] = voters.get(address, 0) + float(weight)
    return Case(content, voters, refused or {}, asks, chosen, list(members))


def workbook(**sheets: list[list[Any]]) -> bytes:
    book, file = openpyxl.Workbook(), BytesIO()
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(row)
    book.save(file)
    return file.getvalue()


def kept(name: str) -> bytes:
    return (ROLLS / f"{name}.csv").read_bytes()


FORMS = {
    "nothing": Case("", {}),
    "addresses": Case(f"{A}\nB@Example.org\n\n {C} \n", {A: 1, B: 1, C: 1}),
    "a byte order mark": Case(f"\ufeffemail,weight\r\n{A},3\r\n", {A: 3}),
    **{f"the separator {one!r}": Case(f"{A}{one}12\n{B}{one}3\n", WEIGHTED) for one in ",;\t|"},
    **{
        f"lines that end with {end!r}": Case(end.join(["email", "", A, "   ", "nobody", B]), ONE_EACH, {5: "missing"})
        for end in ("\n", "\r\n", "\r")
    },
    "an empty column with a heading": Case(f"email,weight,\n{A},2,\n", {A: 2}),
    "empty columns": Case(f"{A},2,,\n", {A: 2}),
    "an empty column": Case(f"{A},\n{B},\n", ONE_EACH),
    "empty columns between semicolons": Case(f"E-mail;;;\r\n{A};;;\r\n{B};;;\r\n", ONE_EACH),
    "a semicolon in a cell": Case(f'Name,E-mail,Weight,Groups\nA,{A},12,"Board; Youth"\nB,{B},3,Youth', WEIGHTED),
    "commas in names between semicolons": Case(f"Berg, A;{A}\nHolt, B;{B}", ONE_EACH),
    "a space before a quote": Case(f'Name, Street, E-mail\nA, "4, Weir Lane", {A}', {A: 1}),
    "line breaks in a cell": Case(f'Name,Notes,E-mail\nA,"1\n2\n3\n4\n{C}\n6",{A}\nB,,x', {A: 1}, {8: "missing"}),
    "a stray quote": Case(
        f'"{A}"\n"b@example.org\nc"@example.org\n"d@example.org" x\n{ADA}\n"{GRACE}",2\n',
        {A: 1, ADA: 1, GRACE: 2},
        {2: "cells", 3: "address", 4: "cells"},
    ),
    "faults": Case(f"{A}\nnobody\n{A}\n{B},0\n{C},1,2\n", {A: 1}, {2: "missing", 3: "twice", 4: "weight", 5: "cells"}),
    "German Excel": Case(kept("r03-german-excel"), {ADA: 2, GRACE: 1}),
    "quotes and semicolons": Case(kept("r03b-excel-semicolon"), {ADA: 2, GRACE: 1}),
    "Unicode text": Case(kept("r04-unicode-text"), {ADA: 2}),
    "a line break after an address": Case(kept("r06-line-break-in-cell"), {ADA: 2, GRACE: 1}),
    "a line that names the separator": Case(kept("r13-sep-line"), {ADA: 2}),
    "names in an old encoding": asking(
        f"Nr.;Name;E-Mail\r\n1001;Gül Müller;{A}".encode("cp1252"), {A: 1}, encoding="windows-1252"
    ),
    "an address in an old encoding": asking(
        "email\nkurt@müller.example".encode("cp1252"), {"kurt@xn--mller-kva.example": 1}, encoding="windows-1252"
    ),
    "a PDF file": Case(b"%PDF-1.7", {}, asks="file"),
    "UTF-16 without its mark": Case(A.encode("utf-16-le"), {}, asks="file"),
}
HEADINGS = {
    "a heading and a name": Case(kept("r01-heading-and-name"), {ADA: 1, GRACE: 1}),
    "a longer heading": Case(kept("r02-email-address-heading"), {ADA: 1, GRACE: 1}),
    "the name first": Case(kept("r02b-name-first"), {ADA: 1, GRACE: 1}),
    "two exports joined": Case(kept("r09-two-exports-joined"), {ADA: 1, GRACE: 1, JOAN: 1}),
    "columns in another order": Case(f"Weight;E-Mail\n3;{A}\n", {A: 3}),
    "a title": Case(f"Members of 2026\n\n;;\nE-Mail;;Gewicht;\n{A};;2;\n;;;\n", {A: 2}),
    "a title about mail": Case(f"E-mail list, 2027\nE-mail,Weight\n{A},12\n{B},3", WEIGHTED),
    "an address in the title": Case(f"Questions to {C},\nName,E-mail\nA,{A}\nB,{B}", ONE_EACH),
    "an address above the headings": Case(f"Contact,{C}\nName,E-mail\nA,{A}\nB,{B}", ONE_EACH, {1: "title"}),
    "headings in two languages": Case(f"E-mail,Weight\nCourriel,Poids\n{A},12\n{B},3", WEIGHTED),
    "headings above headings": Case(f"Person,,Voting\nName,E-mail,Weight\nA,{A},12\nB,{B},3", WEIGHTED),
    "headings that are not known": asking(f"邮箱;权重\n{A};12\n{B};3", WEIGHTED, weight="2"),
    "a street and a mailbox": Case(f"Name,Address,Primary email\nA,4 Weir Lane,{A}\nB,2 Lock Road,{B}", ONE_EACH),
    "no headings, the address first": Case(f"{A},Ada Berg\n{B},Bo Holt", ONE_EACH),
    "no headings, the names first": Case(f"Ada,Berg,{A}\nBo,Holt,\n", {A: 1}, {2: "missing"}),
    "a second address": Case(f"E-mail,Second e-mail\n{A},{C}\n{B},", ONE_EACH),
    "two addresses of equal rank": asking(f"Work email,Home email\n{C},{A}\n,{B}", ONE_EACH, email="2"),
    "one heading twice": asking(f"email,weight,email\n{A},12,{C}\n{B},3,", WEIGHTED, email="1"),
    "Outlook": Case(
        '"First Name","E-mail Address","E-mail Type","E-mail Display Name","E-mail 2 Address"\n'
        f'"A","{A}","SMTP","Ada ({A})","{C}"\n"B","{B}","SMTP","Bo ({B})",""',
        ONE_EACH,
    ),
    "Google": Case(f"Name,E-mail 1 - Label,E-mail 1 - Value,E-mail 2 - Value\nA,Home,{A},{C}\nB,Work,{B},", ONE_EACH),
    "Mailchimp": Case(
        "Email Address,MEMBER_RATING,OPTIN_TIME,LATITUDE,GMTOFF,DSTOFF,LEID,EUID\n"
        f"{A},2,2026-01-05 10:00:00,52.5,1,2,4711,8812\n{B},3,2026-01-06 10:00:00,48.1,1,2,4712,9913",
        ONE_EACH,
    ),
}
WEIGHTS = {
    **{
        f"weights under {word}": Case(f"Name;E-Mail;{word}\nA;{A};12\nB;{B};3", WEIGHTED)
        for word in ("Stimmgewicht", "peso", "weights", "Vote weight", "Number of votes")
    },
    **{
        f"no weights under {word}": Case(f"{word},E-mail\n2009,{A}\n2021,{B}", ONE_EACH)
        for word in ("Member no.", "Mitgliedsnummer", "Joined", "Postcode", "Telephone", "ID")
    },
    **{
        f"perhaps weights under {word}": asking(f"E-mail,{word}\n{A},12\n{B},3", WEIGHTED, weight="2")
        for word in ("Shares", "No. of flats", "Boats")
    },
    **{f"the weight {one}": Case(f"{A};{one}", {A: 1200}) for one in ("1200.0", "1200,00", "1 200", "1'200")},
    **{
        f"the weight {one}": Case(f"{A};{one}", {}, {1: "weight"})
        for one in ("0", "-1", "0.0000000001", "1.2E+01", "\u0663", "4294967296", "99999999999999")
    },
    "the largest weight": Case(f"{A},4294967295", {A: 4294967295}),
    "fractions in both spellings": Case(
        kept("r14-weights"),
        {ADA: 1.5, GRACE: 2, JOAN: 1000, "kay@example.org": 3},
        {5: "weight"},
        "decimal",
        {"decimal": "comma"},
    ),
    **{
        f"the weight {one}": Case(f"{A};{one}", {A: 1234.5})
        for one in ("1234.5", "1234,500", "1.234,5", "1,234.50", "1 234,5")
    },
    "thousands": asking(f"{A};1,200\n{B};3", {A: 1200, B: 3}, decimal="point"),
    "three decimals": asking(f"{A};1,200\n{B};3", {A: 1.2, B: 3}, decimal="comma"),
    "a weight that shows the mark": Case(f"{A};1,200\n{B};0,125", {A: 1.2, B: 0.125}),
    "a weight that shows the thousands": Case(f"{A};1.200\n{B};2.000.000", {A: 1200, B: 2_000_000}),
    "shares of a thousand": Case(f"email;weight\n{A};987,655\n{B};12,345", {A: 987.655, B: 12.345}),
    "a word for a weight": Case(f"email,weight\n{A},x\n{B},3", {B: 3}, {2: "weight"}),
    "no weight": Case(f"email,weight\n{A},\n{B}\n", {B: 1}, {2: "weight"}),
    "a decimal comma between commas": Case(f"email,weight\n{A},1,5\n{B},3", {B: 3}, {2: "cells"}),
    "a total": Case(
        f"Name,Email,Votes\nA,{A},12\nB,{B},3\n,,Total: 15\nTotal,,15", WEIGHTED, {4: "missing", 5: "missing"}
    ),
    "shares beside weights": Case(f"Email,Shares,Weight\n{A},1200,12\n{B},40,3", WEIGHTED),
    "shares chosen": Case(f"Email,Shares,Weight\n{A},12,1\n{B},3,1", WEIGHTED, chosen={"weight": "2"}),
    "kilograms": Case(f"Email,Weight\n{A},72\n{B},81", ONE_EACH, chosen={"weight": "none"}),
    "votes beside weights": asking(f"Email,Votes,Weight\n{A},12,1\n{B},3,1", WEIGHTED, weight="2"),
    "numbers without headings": asking(f"d1,{A},Ada,12\nd2,{B},Bo,3", WEIGHTED, weight="4"),
    "numbers of members": asking(f"{A},1041\n{B},1043", ONE_EACH, weight="none"),
    "telephone numbers": asking(f"{A};0171234567\n{B};0301234", ONE_EACH, weight="none"),
    "dates": Case(f"{A};1.2.2020\n{B};2020-02-01", ONE_EACH),
}
ADDRESSES = {
    "the same voter twice": Case(
        kept("r08-same-voter-twice"),
        {ADA: 1, "ada+vote@example.org": 1, "kurt@xn--mller-kva.example": 1},
        dict.fromkeys((3, 4, 7), "twice"),
    ),
    "invisible characters": Case(kept("r09b-invisible-characters"), {ADA: 1, GRACE: 1, JOAN: 1}),
    "from an address book": Case(kept("r10-from-address-book"), {ADA: 1, GRACE: 1, JOAN: 1}),
    "new domains": Case(
        kept("r11-new-domains"),
        {"ada@example.engineering": 1, "grace@example.museum": 1, "joan@vote.example.foundation": 1}
        | {"o'neill@example.org": 1},
    ),
    "letters beyond ASCII": Case(kept("r12-letters-beyond-ascii"), {ADA: 1}, {2: "address"}),
    **{
        f"the address {one}": Case(f"Name;E-mail\nA;{A}\nB;{one}", {A: 1}, {3: "address"})
        for one in (
            *("bo holt@example.org", "bo. holt@example.org", "b@example", "b@", "b@example..org", "b@example.org."),
            *("-b@example.org", "b%c@example.org", "b@10.0.0.1", "b@example,org", "b@exa mple.org", "b@☃.example"),
        )
    },
    **{
        f"the apostrophe in {one}": Case(one, {"o'neil@example.org": 1})
        for one in ("o'neil@example.org", "'O'Neil@example.org'", "Pat O'Neil <o'neil@example.org>")
    },
    "two in a cell": Case(f'Name,E-mail\nA and C,"{A}, {C}"\nB,{B}', {B: 1}, {2: "several"}),
    **{
        f"the recipients {line}": Case(line, ONE_EACH)
        for line in (
            *(f"{A} {B}", f"{A}, {B}", f"Berg, Ada <{A}>; Holt, Bo <{B}>", f'"Berg, Ada" <{A}>, "Holt, Bo" <{B}>,'),
            *(f"Berg, Ada <{A}>\n{B}", f'"{A}" <{A}>\n{B}', f'"Berg, Ada",{A}\n"Holt, Bo",{B}'),
        )
    },
    "recipients on several lines": asking(f"{A}, {B},\n{C}", {A: 1, B: 1, C: 1}, email="all"),
}
TABLE = [[], [None, "Delegates"], [None, "Since", "E-mail", "Votes"], [None, date(2020, 2, 1), A, 12.0]]
WORKBOOKS = {
    "a workbook": Case(
        workbook(Notes=[["Nothing here"]], Members=[*TABLE, [], [None, True, B, 0.1 * 30], [None, None, C, 1.125]]),
        WEIGHTED | {C: 1.125},
    ),
    "a workbook with two lists": asking(workbook(Former=[[C]], Members=[[A], [B]]), ONE_EACH, sheet="Members"),
    "a workbook with a long text": Case(
        workbook(One=[[A, "ab" * 15_000]] + [[None, "ab" * 15_000]] * 20),
        {A: 1},
        dict.fromkeys(range(2, 22), "missing"),
    ),
    "an empty workbook": Case(workbook(Empty=[]), {}),
    "a damaged workbook": Case(workbook(Members=TABLE)[:900], {}, asks="file"),
}
MEMBERS = {
    **{
        f"members under {headings}": naming(f"{headings}\n007;Ada;Berg;{A}", f"007|Ada Berg|{A}|1||")
        for headings in (
            *(
                "Member no.;First name;Last name;E-mail",
                "Mitgliedsnr.;Vorname;Name;E-Mail",
                "ID;Given name;Surname;Email",
            ),
            *(
                "N° d'adhérent;Prénom;Nom;Courriel",
                "Número de socio;Nombre;Apellidos;Correo",
                "Numero tessera;Nome;Cognome;Email",
            ),
            *("Lidnummer;Voornaam;Achternaam;E-mail", "Nr;Imię;Nazwisko;E-mail", "Üye no;Ad;Soyad;E-posta"),
        )
    },
    "a whole name beside its parts": naming(
        f"Name,First name,Last name,Email\nBerg A.,Ada,Berg,{A}", f"|Ada Berg|{A}|1||"
    ),
    "a whole name and a first name": naming(f"Name,First name,Email\nAda Berg,Ada,{A}", f"|Ada Berg|{A}|1||"),
    "a name on two lines": naming(f'Name,Email\n"Ada\n Berg",{A}', f"|Ada Berg|{A}|1||"),
    "numbers under Member": naming(f"Member,Email\n17,{A}", f"17||{A}|1||"),
    "two columns of numbers": naming(f"ID,No.,Email\n5,17,{A}", f"17||{A}|1||", asks="number", number="2"),
    "names that are not wanted": naming(f"Name,Email\nAda,{A}", f"||{A}|1||", name="none"),
    "names without headings": naming(f"Ada,{A}\nBo,", f"|Ada|{A}|1||", "|Bo||1||", name="1"),
    "one mailbox": naming(
        f"Name,Email\nAda,{A}\nBo,{A}\nADA,{A}\n,{A}", f"|Ada|{A}|1||", f"|Bo|{A}|1||", refused={4: "twice", 5: "twice"}
    ),
    "father and son": naming(f"Member no.,Name,Email\n1,Bo,{A}\n2,Bo,{A}", f"1|Bo|{A}|1||", f"2|Bo|{A}|1||"),
    "one number for two": naming(f"No.,Name,Email\n1,Ada,{A}\n1,Bo,{B}", f"1|Ada|{A}|1||", refused={3: "differs"}),
    "no address": naming(
        f"Member no.,Name,Email\n1,Ada,\n2,Bo,-\n3,Cy,{C}\n4,Di,di at home\nAs of March,,",
        *("1|Ada||1||", "2|Bo||1||", f"3|Cy|{C}|1||"),
        refused={5: "missing", 6: "missing"},
    ),
    "a list for letters": naming(
        "Members 2027\nNr.;Name;Straße;Hausnr.;PLZ;Ort\n1;Ada Berg;Am Wehr;4;01067;Dresden",
        "1|Ada Berg||1||Am Wehr 4/01067 Dresden",
    ),
    "a postal address in one cell": naming('Name,Address\nAda,"4 Weir Lane\nHenley"', "|Ada||1||4 Weir Lane/Henley"),
    "a workbook without addresses": naming(
        workbook(Notes=[["None"]], All=[["Number", "Name"], [7, "Ada"]]), "7|Ada||1||"
    ),
    "sections": naming(f"Email,Section\n{A},Juniors", f"||{A}|1||"),
    "sections as groups": naming(f"Email,Section\n{A},Juniors\n{B},", f"||{A}|1|Juniors|", f"||{B}|1||", group="2"),
    "groups": naming(f"email,group\n{A},North", f"||{A}|1|North|"),
    "two flats": naming(
        f"Flat;Owner;Email;Weight\n1;Ada;{A};0,1\n2;Bo;{B};7\n3;Ada;{A};0,1\n3;Ada;{A};0,1\n4;Ada;;1",
        *(f"|Ada|{A}|0.2||", f"|Bo|{B}|7||", "|Ada||1||"),
        refused={5: "twice"},
    ),
    "two shares of one number": naming(
        f"No.,Email,Weight\n1,{A},0.1\n1,,0.2\n1,{A},0.2", f"1||{A}|0.3||", refused={4: "twice"}
    ),
    "two weights of one address": naming(f"{A},2\n{A},3", f"||{A}|2||", refused={2: "twice"}),
    "two flats and one vote": naming(f"Flat,Name,Email\n1,Ada,{A}\n2,Ada,{A}", f"|Ada|{A}|1||", refused={3: "twice"}),
    "a long name": naming(f"Name,Email\n{'A' * 201},{A}\nBo,{B}", f"|Bo|{B}|1||", refused={2: "long"}),
}
CASES = MEMBERS | FORMS | HEADINGS | WEIGHTS | ADDRESSES | WORKBOOKS


def is_mixed(places):
    """Whether these numbers neither rise nor fall. Chance fails this less than once in a hundred million times."""
    assert len(places) >= 60
    return abs(correlation(range(len(places)), places)) < 6 / len(places) ** 0.5


def command(data: bytes, *options: str) -> Any:
    return CliRunner().invoke(main, ["organiser", "roll", "A" * 22, "-", "--check", "--json", *options], input=data)
