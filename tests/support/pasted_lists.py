"""Lists from a mail or a document, and lines that differ only where we do not read, each with its right reading."""

from tests.support.lists import naming

EVA, MAX, INES, UWE = (f"{name}@example.org" for name in ("eva", "max", "ines", "uwe"))
NAMED = f"|Eva Lund|{EVA}|1||", f"|Max Roth|{MAX}|1||", f"|Ines Diaz|{INES}|1||"
BARE = [f"||{address}|1||" for address in (EVA, MAX, INES, UWE)]
TURNED = f"|Lund, Eva|{EVA}|1||", f"|Roth, Max|{MAX}|1||"

RECIPIENTS = {
    "recipients who are named by their address": naming(
        f'Eva Lund <{EVA}>, "{MAX}" <{MAX}>, Ines Diaz ({INES}) <{INES}>', NAMED[0], BARE[1], NAMED[2]
    ),
    "a recipient who is named by an old address": naming(f'"old@example.org" <{EVA}>, {MAX} <{MAX}>', *BARE[:2]),
    "recipients with a slip": naming(
        f"{EVA}, {MAX}, ines.example.org, {UWE}", BARE[0], BARE[1], BARE[3], refused={1: "missing"}
    ),
    "recipients who begin with a slip": naming(f"ines.example.org; {EVA}; {MAX}", *BARE[:2], refused={1: "missing"}),
    **{
        f"the recipient {name} without an address": naming(
            f"Eva Lund <{EVA}>, {name}, Max Roth <{MAX}>", *NAMED[:2], refused={1: "missing"}
        )
        for name in ("Uwe Ott", "Uwe", "uwe.example.org")
    },
    **{
        f"the pasted text {text!r}": naming(text, *NAMED)
        for text in (
            f"To: Eva Lund <{EVA}>, Max Roth <{MAX}>, Ines Diaz <{INES}>",
            f"An: Eva Lund <{EVA}>; Max Roth <{MAX}>\nCc: Ines Diaz <{INES}>",
            f"À : Eva Lund <{EVA}>\nMax Roth <{MAX}>\nInes Diaz <{INES}>",
            f"Eva Lund <{EVA}>, Max Roth\n<{MAX}>, Ines Diaz <{INES}>",
            f"Eva Lund <{EVA}>, Max\r\n Roth <{MAX}>,\r\n Ines Diaz <{INES}>",
            f"Eva Lund\n<{EVA}>\nMax Roth\n<{MAX}>\nInes Diaz\n<{INES}>",
            f"Eva Lund <{EVA}>, Max Roth <{MAX}>,\nInes Diaz <{INES}>",
            f"Eva Lund <{EVA}> Max Roth <{MAX}> (treasurer) Ines Diaz <{INES}>",
            f"Eva Lund <{EVA}, Max Roth <{MAX}>, Ines Diaz <{INES}>",
            f'"Eva Lund <{EVA}>, "Max Roth" <{MAX}>, Ines Diaz <{INES}>',
            f"=?UTF-8?Q?Eva_Lund?= <{EVA}>, Max Roth <{MAX}>, Ines Diaz <{INES}>",
            f"1. Eva Lund \u2013 {EVA}\n2. Max Roth \u2013 {MAX}\n3. Ines Diaz <{INES}>",
            f"- Eva Lund, {EVA}\n- Max Roth, {MAX}\n- Ines Diaz, {INES}",
            f"•\tEva Lund <{EVA}>\n•\tMax Roth <{MAX}>\n•\tInes Diaz <{INES}>",
            f"Eva Lund [mailto:{EVA}]; Max Roth [{MAX}]; Ines Diaz <mailto:{INES}>",
            f"Eva Lund <{EVA}<mailto:{EVA}>>; Max Roth &lt;{MAX}&gt;; [Ines Diaz](mailto:{INES})",
            f"> To: Eva Lund <{EVA}>, Max Roth\n> <{MAX}>, Ines Diaz <{INES}>",
            f"Committee: Eva Lund <{EVA}>, Max Roth <{MAX}> and Ines Diaz <{INES}>;",
            f"“Eva Lund” <{EVA}>\uff0c« Max Roth » <{MAX}>\uff1b„Ines Diaz“ \uff1c{INES}\uff1e",
            f"Eva Lund <{EVA}>, Max Roth <{MAX}>, Ines Diaz <{INES}>.",
            f"1 Eva Lund {EVA}\n2 Max Roth {MAX}\n3 Ines Diaz {INES}",
            f"1.Eva Lund - {EVA}\n2 - Max Roth - {MAX}\nc) Ines Diaz <{INES}>",
            f"☐ Eva Lund <{EVA}>\n➢Max Roth <{MAX}>\n#3 Ines Diaz <{INES}>",
        )
    },
    **{
        f"the pasted text {text!r}": naming(text, *BARE[:3])
        for text in (
            f"Members: {EVA}, {MAX} and {INES}.",
            f"undisclosed-recipients:;, {EVA}<mailto:{EVA}>, {MAX} / {INES}",
            f"{EVA}\u3001{MAX}\u060c {INES}",
            f"{EVA}.\n{MAX}\n{INES}.",
            f"•{EVA}\n•{MAX}\n•{INES}",
            f"mailto:{EVA},{MAX},{INES}?subject=Vote",
        )
    },
    "a sentence that ends in an address": naming(
        f"Eva Lund {EVA}\nMax Roth {MAX}\nPlease write to {UWE}.", *NAMED[:2], refused={3: "address"}
    ),
    "a remark after a name": naming(
        f"Eva Lund (Flat 2) {EVA}\nMax Roth {MAX}", f"|Eva Lund (Flat 2)|{EVA}|1||", NAMED[1]
    ),
    "addresses that begin like marks": naming(f"1.{EVA}\n2.{MAX}", f"||1.{EVA}|1||", f"||2.{MAX}|1||"),
    "surnames first, between commas": naming(f"Lund, Eva <{EVA}>, Roth, Max <{MAX}>", *TURNED),
    "a break inside quotes": naming(f'"Lund, Eva" <{EVA}>, "Roth,\nMax" <{MAX}>', *TURNED),
    "plain addresses in two fields": naming(f"To: {EVA}, {MAX}\nCc: {INES}", *BARE[:3]),
    "a quote in a name": naming(f'"Eva \\"E\\" Lund" <{EVA}>, {MAX}', f'|Eva "E" Lund|{EVA}|1||', BARE[1]),
}
HALE = "First Name,Middle Name,Last Name,Suffix,Email\n" + "".join(
    f"John,{middle},Hale,{suffix},{MAX}\n" for middle, suffix in (("A.", "Sr."), ("B.", "Jr."), ("B.", "Jr."))
)
EXPORTS = {
    "a full stop for a name": naming("Name\nEva\n.\nMax", "|Eva||1||", "|Max||1||", refused={3: "missing"}),
    "a number without a proper name": naming("Member no;Name\n7;Eva\n8;?", "7|Eva||1||", "8|?||1||"),
    "a family in one order": naming(
        "Référence commande;Nom adhérent;Prénom adhérent;Nom payeur;Prénom payeur;Email payeur;Tarif\n"
        f"501;Roux;Anne;Roux;Anne;{EVA};Adulte\n501;Roux;Paul;Roux;Anne;{EVA};Adulte\n"
        f"502;Petit;Léa;Petit;Léa;{INES};Adulte",
        *(f"|Anne Roux|{EVA}|1||", f"|Paul Roux|{EVA}|1||", f"|Léa Petit|{INES}|1||"),
    ),
    "father and son, told apart by columns that are not read": naming(
        HALE, f"|John Hale|{MAX}|1||", f"|John Hale (2)|{MAX}|1||", refused={4: "twice"}, asks="apart", apart="all"
    ),
    "one member in lines that differ where they are not read": naming(
        HALE, f"|John Hale|{MAX}|1||", refused={3: "twice", 4: "twice"}, asks="apart", apart="none"
    ),
    "names under an unknown heading": naming(
        f"Jäsen,E-mail\nEva,{EVA}\nPer,{EVA}", BARE[0], f"|(2)|{EVA}|1||", asks="apart", apart="all"
    ),
    "namesakes who differ only in their company": naming(
        f"Name,Company,E-mail\nBo,A,{MAX}\nBo,B,{MAX}",
        *(f"|Bo|{MAX}|1||", f"|Bo (2)|{MAX}|1||"),
        asks="apart",
        apart="all",
    ),
    "a family under one number": naming(
        f"Member no,Surname,Known as,E-mail\n7,Lund,Eva,{EVA}\n7,Lund,Per,{EVA}",
        *(f"7|Lund|{EVA}|1||", f"7 (2)|Lund|{EVA}|1||"),
        asks="apart",
        apart="all",
    ),
    "weights are not added up over an unread difference": naming(
        f"Name,Born,E-mail,Votes\nBo,1950,{MAX},2\nBo,1980,{MAX},3", f"|Bo|{MAX}|5||", asks="apart", apart="none"
    ),
    "one name in both orders": naming(
        f"Name;E-mail\nEva Lund;{EVA}\nLund, Eva;{EVA}", NAMED[0], refused={3: "twice"}, asks="apart", apart="none"
    ),
    "one name in both orders, without addresses": naming(
        "Name\nLi Wei\nWei Li", "|Li Wei||1||", "|Wei Li||1||", asks="apart", apart="all"
    ),
    "a couple with similar names": naming(
        f"Name;E-mail\nPaul Roth;{MAX}\nPaula Roth;{MAX}", f"|Paul Roth|{MAX}|1||", f"|Paula Roth|{MAX}|1||"
    ),
    **{
        f"a couple under the headings {headings}": naming(
            f"{headings};E-mail\nEva;Lund;{EVA}\nPer;Lund;{EVA}", NAMED[0], f"|Per Lund|{EVA}|1||"
        )
        for headings in (
            "Fornavn;Etternavn",
            "Jméno;Příjmení",
            "Keresztnév;Vezetéknév",
            "Attendee First Name;Attendee Last Name",
        )
    },
    "delegations": naming(f"Delegation;E-mail;Votes\nSpain;{EVA};6", f"|Spain|{EVA}|6||"),
    "Dutch names": naming(
        f"Roepnaam;Tussenvoegsel;Achternaam;E-mail\nJan;van der;Berg;{EVA}\nEls;van der;Berg;{EVA}\nPiet;;Smit;{MAX}",
        *(f"|Jan van der Berg|{EVA}|1||", f"|Els van der Berg|{EVA}|1||", f"|Piet Smit|{MAX}|1||"),
    ),
    "a contact with two addresses": naming(
        "First Name,Last Name,Labels,E-mail 1 - Label,E-mail 1 - Value\n"
        f"Eva,Lund,Choir,* Home,{EVA} ::: lund@example.org\nMax,Roth,Choir,* Home,{MAX}",
        *NAMED[:2],
    ),
}
CASES = RECIPIENTS | EXPORTS
