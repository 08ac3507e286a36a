"""Lists with totals, notes, namesakes, shares and what a workbook hides, each with its right reading."""

from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile

import openpyxl

from tests.support.lists import ADA, ROLLS, A, B, C, Case, asking, naming, workbook

JOON, EVA = "joon@example.org", "eva@example.org"
THREE = f"1|Ada Berg|{ADA}|2||", f"2|Joon Park|{JOON}|3||", f"3|Eva Lind|{EVA}|4||"
TWO = f"|Ada Berg|{A}|2||", f"|Bo Holt|{B}|3||"
VOTES = f"Name;E-mail;Votes\nAda Berg;{A};2\nBo Holt;{B};3\n"
PLAIN = f"|Ada Berg|{A}|1||", f"|Bo Holt|{B}|1||"


def file(name):
    return (ROLLS.parent / "lists" / name).read_bytes()


def two(first, second):
    return f"|Ada Berg|{ADA}|{first}||", f"|Joon Park|{JOON}|{second}||"


def shares(*weights):
    rows = zip(("Ada Berg", "Joon Park", "Eva Lind"), (ADA, JOON, EVA), weights, strict=True)
    return [f"{number}|{name}|{address}|{weight}||" for number, (name, address, weight) in enumerate(rows, 1)]


def styled(rows, *, formats=(), merged=(), hidden=(), hidden_sheet=None):
    """A workbook. `formats` are by column, and `hidden` has letters of columns and numbers of rows."""
    book, saved = openpyxl.Workbook(), BytesIO()
    sheet = book.active
    for row in rows:
        sheet.append(row)
    for column, code in dict(formats).items():
        for cell in sheet[column][1:]:
            cell.number_format = code
    for cells in merged:
        sheet.merge_cells(cells)
    for one in hidden:
        (sheet.row_dimensions if isinstance(one, int) else sheet.column_dimensions)[one].hidden = True
    if hidden_sheet:
        other = book.create_sheet("Old")
        other.sheet_state = "hidden"
        for row in hidden_sheet:
            other.append(row)
    book.save(saved)
    return saved.getvalue()


def with_sheet(xml):
    """A workbook whose only sheet is this XML."""
    source, saved = ZipFile(BytesIO(workbook(One=[]))), BytesIO()
    with ZipFile(saved, "w", ZIP_DEFLATED) as made:
        for name in source.namelist():
            made.writestr(name, xml if name.endswith("sheet1.xml") else source.read(name))
    return saved.getvalue()


FILES = {
    "total-row.csv": (two(2, 3), {"refused": {4: "missing"}}),
    "note-rows.csv": (shares(1, 1, 1), {"refused": {2: "missing", 5: "missing"}}),
    "shares-as-fractions-ignored.csv": (two(125, 875), {"asks": "weight", "weight": "3"}),
    "number-of-shares-ignored.csv": (two(125, 875), {"asks": "weight", "weight": "3"}),
    "hidden-rows.xlsx": (THREE[::2], {"refused": {3: "hidden"}}),
    "number-format.xlsx": ((f"00007|Ada Berg|{ADA}|2||", f"00042|Joon Park|{JOON}|3||"), {}),
    "row-counter-is-member-number.csv": (two(1, 1), {"asks": "number", "number": "none", "refused": {4: "twice"}}),
    "own-export.csv": ((f"007|Ada Berg|{ADA}|1||", f"008|Joon Park|{JOON}|1||"), {}),
    **dict.fromkeys(
        ("groups-differ-in-case.csv", "merged-cells.xlsx"),
        ((f"|Ada Berg|{ADA}|1|North|", f"|Joon Park|{JOON}|1|North|", f"|Eva Lind|{EVA}|1|South|"), {}),
    ),
    "namesakes-added-up.csv": (
        ("|Thomas Müller||120||Ahornweg 1", "|Thomas Müller (2)||85||Birkenweg 9", f"|Ada Berg|{ADA}|50||Ring 3"),
        {"asks": "apart", "apart": "all"},
    ),
    "other-sheet-has-an-address.xlsx": (
        ("1|Ada Berg||1||", "2|Joon Park||1||", "3|Eva Lind||1||"),
        {"asks": "sheet", "sheet": "Members"},
    ),
    **dict.fromkeys(("formula-without-value.xlsx", "error-cells.xlsx"), (THREE[::2], {"refused": {3: "formula"}})),
    "shares-with-sign.csv": (two(12.5, 87.5), {}),
    "shares-as-fractions.csv": (two(125, 875), {}),
    "computed-shares.xlsx": (shares(33.33, 16.67, 50), {}),
    "house-number-is-member-number.csv": (
        (
            f"|Ada Berg|{ADA}|1||Ring 4/01234 Au",
            f"|Joon Park|{JOON}|1||Weg 4/01234 Au",
            f"|Eva Lind|{EVA}|1||Weg 7/01234 Au",
        ),
        {},
    ),
    "name-columns-not-read.csv": (
        (
            f"|Ada Berg|{ADA}|1||",
            "|Boat Co-op|office@example.org|1||",
            "|Sail Ltd|office@example.org|1||",
            "|Oar Ltd||1||",
        ),
        {},
    ),
    **{
        f"{name}.xlsx": (THREE, {})
        for name in ("cells-without-reference", "chart-sheet", "cdata", "escaped-return", "strict", "odd-styles")
    },
    "small-share.xlsx": (shares("0.00005", 0.49995, 0.5), {}),
    "far-cell.xlsx": (THREE, {"refused": {1048576: "missing"}}),
}
REMARKS = {
    "an average below a sum": naming(
        f"{VOTES}Jumla;;5\nAverage;;2.5", *TWO, refused={4: "missing", 5: "missing"}, asks="keep", keep="none"
    ),
    **{
        f"the total {label}": naming(f"{VOTES}{label};;5", *TWO, refused={4: "missing"})
        for label in ("Summe der Stimmen:", "Total général", "Итого", "合計", "Total (2 members)", "Total Rowing Club")
    },
    "a total above": naming(VOTES.replace("\n", "\nGesamt;;5\n", 1), *TWO, refused={2: "missing"}),
    "a total in an unknown language": naming(
        f"{VOTES}Jumla;;5", *TWO, refused={4: "missing"}, asks="keep", keep="none"
    ),
    "a member who has as many votes as all others": naming(
        f"{VOTES}Cy Lind;;5", *TWO, "|Cy Lind||5||", asks="keep", keep="all"
    ),
    "a member whose name means total": naming(
        f"{VOTES}Suma Patel;;4", *TWO, "|Suma Patel||4||", asks="keep", keep="all"
    ),
    "a member who is called Total": naming(f"{VOTES}Total;;4", *TWO, "|Total||4||", keep="4"),
    "a sum by chance": naming(f"{VOTES}Cy Lind;;5\nDi Lee;{C};1", *TWO, "|Cy Lind||5||", f"|Di Lee|{C}|1||"),
    "subtotals": naming(
        f"{VOTES}Subtotal North;;5\nCy Lind;{C};4\nSubtotal South;;4\nGrand total;;9",
        *(*TWO, f"|Cy Lind|{C}|4||"),
        refused=dict.fromkeys((4, 6, 7), "missing"),
    ),
    "a count among the numbers": naming(
        "Name;Member no\nAda;7\nBo;9\nAnzahl Mitglieder;2", "7|Ada||1||", "9|Bo||1||", refused={4: "missing"}
    ),
    **{
        f"the note {note}": naming(f"Name;E-mail\nAda Berg;{A}\nBo Holt;{B}\n{note};", *PLAIN, refused={4: "missing"})
        for note in ("Stand: 1. März", "* fee not paid")
    },
    **{
        f"perhaps the note {note}": naming(
            f"Name;E-mail\nAda Berg;{A}\nBo Holt;{B}\n{note}", *PLAIN, refused={4: "missing"}, asks="keep", keep="none"
        )
        for note in (
            "Juniors;",
            "Honorary members;",
            "As of March;",
            "Spring 2027;",
            "North Branch;",
            "Please report changes;",
            f"Total;{C}",
            f"Questions to;{C}",
        )
    },
    "a subheading and a member": naming(
        f"Name;E-mail\nSeniors;\nAda Berg;{A}\nBo Holt;{B}\nCher;",
        *PLAIN,
        "|Cher||1||",
        refused={2: "missing"},
        asks="keep",
        keep="5",
    ),
}
IDENTITY = {
    "recipients of a mail, and lines typed below them": naming(
        f"Ada Berg <{A}>, {B}\n{JOON}, {EVA}\nCy Lind {C}\nann lee@example.org",
        *(f"|Ada Berg|{A}|1||", f"||{B}|1||", f"||{JOON}|1||", f"||{EVA}|1||", f"|Cy Lind|{C}|1||"),
        refused={4: "address"},
        asks="email",
        email="all",
    ),
    "one name twice, and nothing else": naming(
        "Name\nBo Holt\nBo Holt", "|Bo Holt||1||", "|Bo Holt (2)||1||", asks="apart", apart="all"
    ),
    "whole numbers with a point": naming(f"Member no,Email\n1041.0,{A}\n7.0,{B}", f"1041||{A}|1||", f"7||{B}|1||"),
    "numbers with a point": naming(f"Member no,Email\n1.0,{A}\n1.1,{B}", f"1.0||{A}|1||", f"1.1||{B}|1||"),
    "a rounded number": naming(f"Member no,Email\n4.10235E+11,{A}\n7,{B}", f"7||{B}|1||", refused={2: "cells"}),
    "accents apart from their letters": naming(f"Name,Email\nJo\u0308rg,{A}", f"|Jörg|{A}|1||"),
    "a group with a full stop": naming(f"Email,Group\n{A},North\n{B},North.", f"||{A}|1|North|", f"||{B}|1|North|"),
    "a counter in another order": naming(
        f"No.;E-mail\n9;{A}\n4;{A}", f"||{A}|1||", refused={3: "twice"}, asks="number", number="none"
    ),
    "a counter that has the members' numbers": naming(
        f"Nr.;E-mail\n1;{A}\n2;{B}\n3;{C}", f"1||{A}|1||", f"2||{B}|1||", f"3||{C}|1||", asks="number", number="1"
    ),
    "a counter under ID": naming(
        f"ID;E-mail\n1;{A}\n2;{A}", f"||{A}|1||", refused={3: "twice"}, asks="number", number="none"
    ),
    "numbers of houses before the street": naming(
        "Nom;N°;Rue\nAda;4;rue Haute", "|Ada||1||4 rue Haute", asks="number", number="none"
    ),
    "a house number beside a member number": naming("Nr.;Name;Straße;Nr.\n17;Ada;Ring;4", "17|Ada||1||Ring 4"),
    "numbers that are kept as text": naming(
        f"Member no,Name,Email\n=\"007\",'t Hart,{A}\n'3-4,'=Eva,{B}", f"007|'t Hart|{A}|1||", f"3-4|=Eva|{B}|1||"
    ),
    "the usual spelling of a group": naming(
        f"Email,Group\n{A},NORTH\n{B},North\n{C},North", *(f"||{one}|1|North|" for one in (A, B, C))
    ),
    "one owner of two flats without an address": naming(
        "Flat;Name;Votes\n1;Bo;2\n2;Bo;3", "|Bo||5||", asks="apart", apart="none"
    ),
    "one owner at one postal address": naming("Flat;Name;Street;Votes\n1;Bo;Ring 1;2\n2;Bo;Ring 1;3", "|Bo||5||Ring 1"),
    "a namesake with two flats": naming(
        "Flat;Name;Street;Votes\n1;Bo;Ring 1;2\n2;Bo;Weg 2;3\n3;Bo;Weg 2;4",
        "|Bo||2||Ring 1",
        "|Bo (2)||7||Weg 2",
        asks="apart",
        apart="all",
    ),
    "namesakes with one mailbox": naming(f"Name;E-mail\nBo;{A}\nBo;{A}", f"|Bo|{A}|1||", f"|Bo (2)|{A}|1||", apart="3"),
    "firms beside people": naming(
        f"First name,Last name,Company,Email\nAda,Berg,Oar Ltd,{A}\n,,Sail Ltd,{A}", PLAIN[0], f"|Sail Ltd|{A}|1||"
    ),
}
PASTED = {
    "logins before the names": naming(f"aberg,{A},Ada Berg\nbholt,{B},Bo Holt", *PLAIN),
    "logins beside the names": naming(f"Ada.Berg,Ada Berg,{A}\nBo_Holt,Bo Holt,{B}", *PLAIN),
    "logins before first and last names": naming(f"ABerg,Ada,Berg,{A}\nBHolt,Bo,Holt,{B}", *PLAIN),
    "names in lower case before towns": naming(f"ada,{A},Leeds\nbo,{B},York", f"|ada|{A}|1||", f"|bo|{B}|1||"),
    "pasted with first names": naming(f"Ada {A}\nBo {B}", f"|Ada|{A}|1||", f"|Bo|{B}|1||"),
    **{
        f"pasted as {form}": naming(f"{form.format('Ada Berg', A)}\n{form.format('Bo Holt', B)}", *PLAIN)
        for form in (
            "{} <{}>",
            "{}, {}",
            "{} {}",
            "{}\t{}",
            "{} ({})",
            "{} - {}",
            "{}: {}",
            '"{}" <{}>,',
            "{1} {0}",
            "{1}, {0}",
            "{1} ({0})",
        )
    },
    **{
        f"one line pasted as {form}": naming(form.format("Ada Berg", A), PLAIN[0])
        for form in ("{} <{}>", "{}, {}", "{} {}")
    },
    "pasted in every way": naming(
        f"Ada Berg <{A}>\nBo Holt, {B}\nCy Lind {C}\n{ADA}", *PLAIN, f"|Cy Lind|{C}|1||", f"||{ADA}|1||"
    ),
    "pasted in one line": naming(f"Ada Berg <{A}>, Bo Holt <{B}>", *PLAIN),
    "pasted with first and last names": naming(f"Ada,Berg,{A}\nBo,Holt,{B}", *PLAIN),
    "pasted with one word for all": naming(f"{A},paid\n{B},paid", f"||{A}|1||", f"||{B}|1||"),
    "pasted with a space in the address": naming(f"{A}\njoon park@example.org", f"||{A}|1||", refused={2: "address"}),
    "a pasted couple": naming(f"Ada Berg <{A}>\nBo Berg <{A}>", PLAIN[0], f"|Bo Berg|{A}|1||"),
    "one person pasted twice": naming(
        f"Ada Berg <{A}>\nBerg, A. <{A}>", PLAIN[0], refused={2: "twice"}, asks="apart", apart="none"
    ),
}
SHARES = {
    **{
        f"the shares {first} and {second}": Case(f"Email;Votes\n{A};{first}\n{B};{second}", {A: this, B: that})
        for first, second, this, that in (
            ("12,5 %", "87,5 %", 12.5, 87.5),
            ("125‰", "875‰", 125, 875),
            ("12,5/1.000", "987,5 / 1.000", 12.5, 987.5),
            ("1/2", "125/1000", 0.5, 0.125),
            ("1/3", "1/2", 2, 3),
            ("\uff11\uff12", "3", 12, 3),
            ("1½", "2", 1.5, 2),
            ("72,5 m²", "40 m²", 72.5, 40),
        )
    },
    "shares in two notations": Case(f"Email;Votes\n{A};25%\n{B};50%\n{C};0.25", {A: 25, B: 50}, {4: "weight"}),
    "a share without its denominator": Case(f"Email;Votes\n{A};125/1000\n{B};875", {A: 125}, {3: "weight"}),
    **{
        f"perhaps weights under {heading}": asking(f"Email;{heading}\n{A};12\n{B};3", {A: 12, B: 3}, weight="2")
        for heading in ("Numero di azioni", "Nº acciones", "Nr. udziałów", "Número de parcelas")
    },
    "no weights under Número de teléfono": Case(f"Email;Número de teléfono\n{A};912345678", {A: 1}),
}
HEAD = ["Name", "E-mail", "Votes"]
SHEETS = {
    **{
        f"weights shown as {code}": Case(styled([HEAD, ["Ada", A, value]], formats={"C": code}), {A: weight})
        for code, value, weight in (
            ("0.0%", 0.12549, 12.5),
            ("#,##0", 1250, 1250),
            ("0.000", 1.25, 1.25),
            ('#,##0.00 "shares"', 1250, 1250),
            ("# ?/?", 1.5, 3),
            ("General", 200 / 3, 66.6666667),
        )
    },
    "a hidden column": naming(styled([["Name", "E-mail", "E-mail"], ["Ada Berg", C, A]], hidden="B"), PLAIN[0]),
    "hidden weights": naming(styled([HEAD, ["Ada Berg", A, 2]], hidden="C"), TWO[0], asks="weight", weight="3"),
    "hidden addresses": naming(styled([HEAD, ["Ada Berg", A, 2]], hidden="B"), TWO[0], asks="email", email="2"),
    "a hidden sheet": naming(styled([HEAD, ["Ada Berg", A, 2]], hidden_sheet=[[C]]), TWO[0]),
    "only a hidden sheet": asking(styled([["Nothing here"]], hidden_sheet=[[C]]), {C: 1}, sheet="Old"),
    "an owner merged over two flats": naming(
        styled([[*HEAD, "Flat"], ["Ada Berg", A, 2, 1], [None, None, 3, 2]], merged=("A2:A3", "B2:B3")),
        f"|Ada Berg|{A}|5||",
    ),
    "a weight merged over two members": naming(
        styled([HEAD, ["Ada Berg", A, 2], ["Bo Holt", B]], merged=["C2:C3"]), TWO[0], refused={3: "weight"}
    ),
    "a title merged over the table": naming(styled([["Members"], HEAD, ["Ada Berg", A, 2]], merged=["A1:C1"]), TWO[0]),
    "a computed sum": naming(
        styled([HEAD, ["Ada Berg", A, 2], ["Jumla", None, "=SUM(C2:C2)"]]), TWO[0], refused={3: "formula"}
    ),
    "an error in a CSV file": naming(f"Name;E-mail\nAda Berg;{A}\n#BEZUG!;{B}", PLAIN[0], refused={3: "formula"}),
    "prefixes, runs and a phonetic guide": naming(
        with_sheet(
            '<x:worksheet xmlns:x="x"><x:sheetData><x:row>\n <x:c t="inlineStr"><x:is><x:r><x:t>&#x20BB7;</x:t></x:r>\n'
            "<x:r><x:t>田 &amp; Co</x:t></x:r><x:rPh><x:t>ヨシダ</x:t></x:rPh></x:is></x:c>"
            f'<x:c t="str"><x:f>A9</x:f><x:v>{A}</x:v></x:c></x:row></x:sheetData></x:worksheet>'
        ),
        f"|𠮷田 & Co|{A}|1||",
    ),
}
CASES = {name: naming(file(name), *members, **more) for name, (members, more) in FILES.items()}
CASES |= REMARKS | IDENTITY | PASTED | SHARES | SHEETS
