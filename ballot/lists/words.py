"""The words by which lists are read, in several languages, as regular expressions.

The page reads lists with the same words: `make generate` writes them to `web/lists/words.mjs`.

Add no more. They only suggest a reading, and a new word would change whom a released script enrols. What is not read is
shown in the console's table, and named in the command's warnings.
"""

# ruff: noqa: RUF001

_OF_MEMBER = "(del|du)?(adhérente?|membre|participante?)"
_ELIGIBLE = (
    "(is)?(eligible(tovote|forvoting|voter)?|(entitled|allowed|qualified|right)tovote|(may|can|has)vote|voting(members?)?"
    "|(has)?votingrights?)|(vote|voter|voting)?eligibility|votingeligible|(stimm|wahl)(berechtigt|berechtigung|recht)"
    "|droitdevote|peutvoter|(membre)?votante?|(con)?derecho(al?|de)voto|puedevotar|(avente)?diritto(di|al)voto"
    "|direito(a|de)voto|(stem|kies)(gerechtigd|recht)|prawogłosu|röstberättigad|stemmeberettiget|oyhakkı|правоголосу"
    "|حقالتصويت|(投票|表决|議決)(权|権)"
)

WHOLE = {
    "email": "(adresse?|indirizzo|endereçode)?(e?mails?|courriel|e?posta?|correo|sähköposti)"
    "(address|adresse?|adres|electrónico)?|adresseélectronique",
    "address": "address|adresse?|adres|indirizzo|dirección|endereço|osoite",
    "weight": "(vote|votes|voter|voting)?weights?|(numberof|noof)?votes|votingpower|(stimm|stimmen)?gewicht(ung)?"
    "|(anzahl)?stimmen(zahl|anzahl)?|poids|(nombrede)?voix|peso|votos|voti|stemmen|vikt|vægt|waga|paino",
    "number": "(members?|membership|voter|owner|employee|staff|student|mitglieds?|mitglieder|mitgl|personal|matrikel"
    "|lid|lidmaatschaps|medlems|jäsen|üye)(no|nr|num|number|nummer|numero|id)|number|nummer|num[eé]ro|número|(n"
    "|no|nr|num[eé]ro|número)(de|d|di)?(membre|adhérent|s[oó]cio|tessera|afiliado|członkowski|członka)"
    "|matricul[ea]|matricola|номер(члена|квитка)?|членськийномер|رقم(العضوية"
    "|العضو)|会员(编号|号)|会員番号",
    "some number": "n|no|nr|id|编号|番号",
    "counter": "n|no|nr|编号|番号",
    "vague number": "n|no|nr|id|number|nummer|num[eé]ro|número|номер|编号|番号",
    "company": "(company|organi[sz]ation|business|household|firm)(name)?|firma|firmenname|unternehmen|société"
    "|raisonsociale|entreprise|empresa|razónsocial|ragionesociale|azienda|bedrijf(snaam)?|organisatie"
    "|d[eé]l[eé]gation|delegación|delegazione|delegatie|member(organi[sz]ation|club)|mitgliedsverein",
    "name": "(full|members?|voter|owners?|display|contact)?name|member|voter|owner|mitglied|eigentümer(in)?|naam"
    "|navn|namn|nimi|nom(complet|etprénom|prénom)?|(co)?propriétaire|nombre(completo|yapellidos)|nome(completo"
    "|ecognome)|propietario|imięinazwisko|adsoyad|adısoyadı|піб|الاسم(الكامل)?|姓名|氏名|名前"
    "|vorundnachname|namevorname",
    "first name": "(first|given|fore|christian)names?|first|vorname|prénom|nombre|nome|voornaam|imię|adı?"
    "|förnamn|fornavn|etunimi|jméno|keresztnév|імя|імʼя|الاسمالأول|名"
    f"|prénom{_OF_MEMBER}|(members?|attendee)firstname",
    "calling name": "roepnaam|rufname",
    "infix": "tussenvoegsels?|tussenv|voorvoegsels?|(last|sur)nameprefix",
    "last name": "(last|family|sur)name|last|(nach|familien|zu)name|nomdefamille|apellidos?|cognome|sobrenome"
    "|apelido|achternaam|nazwisko|soyadı?|efternamn|efternavn|sukunimi|прізвище|اسمالعائلة|姓"
    f"|etternavn|příjmení|vezetéknév|nom{_OF_MEMBER}|(members?|attendee)(last|sur)name",
    "group": "groups?|section|branch|department|division|chapter|region|district|constituency|category|class|gruppe"
    "|abteilung|sparte|sektion|bezirk|ortsverband|groupe|collège|grupo|sección|seção|gruppo|sezione|groep"
    "|klasse|classe|clase|klas|afdeling|grupa|oddział|grup|şube|група|відділ|المجموعة|الفرع|分会|部门|支部",
    "eligible": f"({_ELIGIBLE}|vote|votingstatus)(yn|yesno|jn|janein|ouinon)?",
    "ineligible": f"(in|not|non|no|nicht|ohne|kein|sans|pasde|sin|senza|sem|niet|geen)({_ELIGIBLE})"
    "|(cannot|maynot|no)vote",
    "status": "(members?|membership|voter|mitglieds)?(status|type|category|art)|statut",
    "standing": "(?!.*(mail|marital|marketing|sms|famil|civil)).*status|statut(.*membre|.*adhé.*)?"
    "|(member(ship)?|account)state"
    "|standing|(is)?(active|current)(member)?|ismember|aktiv|actif|activo|attivo|ativo|actief|статус|الحالة|状态",
    "departure": "(date(of)?|has)?(left|leaving|exit|resignation|cancell(ed|ation)|terminat(ed|ion))(date|on|at)?"
    "|(leave|end)date|formermember|austritt(sdatum)?|gekündigt(am|zum)?|datede(sortie|départ|radiation)|fechadebaja",
    "state": "state|état|estado|stato",
    "unit": "(flat|apartment|apt|unit|lot|plot|property|wohnungs?|whg|we|einheit|parzelle|appartement|piso|vivienda"
    "|fração|appartamento|interno|woning|lokal|mieszkanie|daire|квартира|الشقة|房号|部屋)(no|nr"
    "|number|nummer)?",
    "street": "(postal|mailing|home|street)?address(line)?[1-3]?|street|(post)?anschrift|stra(ß"
    "|ss)e(und)?(hausnummer|nr)?|adresse(postale)?|rue|dirección|calle|indirizzo|via|endereço|morada|rua|adres"
    "|straat|ulica|адреса|العنوان|地址|住所",
    "house": "house(no|number)|haus(nr|nummer)|huisnummer",
    "postcode": "(post|postal|zip)code|zip|plz|postleitzahl|codepostal|cp|cap|cep|códigopostal|kodpocztowy"
    "|postakodu|індекс|الرمزالبريدي|邮编|郵便番号",
    "town": "town|city|(wohn)?ort|plzort|stadt|ville|ciudad|localidad|città|comune|cidade|(woon)?plaats|miasto"
    "|miejscowość|şehir|місто|المدينة|城市",
    "country": "country|state|province|county|land|pays|país|paese|kraj|ülke|країна|البلد|国家",
}
"""All of a heading, without its spaces and signs."""
PART = {
    "some email": "mail|courriel|correo",
    "further": " [2-9] |second|2nd|other|altern|backup|display|zweit|weitere|autre",
    "amount": "vot|weight|share|stimm|gewicht|anteil|anzahl|voix|number of| no of|nombre de|aktien|tantième|millième"
    "| parts | actions|accion|participacion|cuota|coeficiente|azioni|quot[ae]|millesim|ações|permilagem|aandel|stemmen"
    "|andel|aktier|udział|akcj|głos|hisse| oy |голос|частк|акці|أسهم|أصوات|股|票|議決権"
    "| (n[uú]mero|nr?|no) d[ei] (?!tel|tél|cel|m[oó]vil|portable|fax|compte|cuenta|cont[oa])",
    "no amount": " (no|nr|n|id|leid|euid|tel|fax|zip|plz|age|alter|dob|ip|cc) |num|núm|phone|tele|télé|mobil|handy|cell"
    "|post|code|date|datum|year|jahr|année|joined|since|seit|eintritt|birth|born|geb|time|rating|itude|gmtoff|dstoff"
    "|référence commande|^ ([^ ]+ )?(month|day|hour|minute|second) $",
}
"""A part of a heading, whose words stand between single spaces."""
REMARKS = {
    "total": "(grand|sub)?(totals?|totale|totales|totaux|totaal|totalt|sum|summe|somme|suma|soma|somma|summa)"
    "|(ins)?gesamt(summe|zahl|stimmen|anteile|ergebnis)?|(zwischen|end|teil)summe|zusammen|eindtotaal|i alt|yhteensä"
    "|razem|ogółem|łącznie|celkem|spolu|összesen|ukupno|toplam|σύνολο|разом|всього|усього|итого|всего|المجموع|الإجمالي"
    "|合计|总计|小计|合計|総計|小計|합계|count|anzahl|average|mean|durchschnitt|mittelwert|moyenne|promedio",
    "members": "members?|voters?|owners?|mitglieder|eigentümer|membres|adhérents|copropriétaires|soci|socios|sócios"
    "|leden|członkowie|üyeler|члени|persons|people|personen|personnes|personas|persone"
    "|branch|section|department|team|group|abteilung|sparte|gruppe|groupe|sección|sezione|afdeling",
    "filler": "votes?|shares?|weights?|points|ballots|all|of|the|number|stimmen|anteile|punkte|der|aller?|voix|parts"
    "|tantièmes|des?|général|sous|votos|acciones|general|geral|voti|quote|generale|stemmen|głosów|genel|ara|grand|sub",
    "note": "as (of|at)|updated?|last|exported|printed|created|generated|prepared|source|notes?|page|stand|hinweis"
    "|anmerkung|erstellt|gedruckt|quelle|seite|mise? à jour|remarque|nota|actualizado|aggiornato|opmerking|uwaga",
    "contact": "questions?|contact|(rück)?fragen|kontakt|contacto|contatto|vragen",
}
"""Words in the lines that name no member."""
ANSWERS = {
    "yes": "y|yes|true|1(\\.0)?|j|ja|wahr|oui|vrai|s[iíì]|sim|verdadero|vero|waar|tak|evet|так|نعم|是|はい|[✓✔☑✅]",
    "no": "n|no|false|0(\\.0)?|nein|falsch|non|faux|não|falso|nee|onwaar|nej|nei|nie|hay[ıi]r|ні|لا|否|いいえ"
    "|[-\u2013\u2014✗✘☐❌]",
    "cross": "x",
}
"""All of a cell that answers a question, in lower case."""
STANDING = {
    "paid": r"\b(?:paid|in good standing)\b|bezahlt|gezahlt|\bpayé|à jour",
    "lapsed": r"\b(?:unpaid|not paid|owing|arrears|suspended|resigned|lapsed|expired|inactive|deceased|cancell?ed"
    r"|former member|ausgetreten|verstorben|inaktiv|unbezahlt|nicht bezahlt|beitrag offen)\b"
    "|rückstand|impayé|démission|décédé",
}
"""Words in a heading or a cell for a member who has paid, and for one who has not or has left."""
ASIDES = {
    "heading": r"[\[(](?:required|mandatory|(?:read|upload)[ -]only|pflichtfeld|erforderlich"
    r"|obligatoire|obb?ligatorio)[\])]",
    "name": r" \([^@<>()]{1,80}\)",
    "telephone": r"[,;]? +(?:[\u2013\u2014-] +)?"
    r"(?:(?:mob|mobile|cell|phone|t[eé]l)[.:]? +|(?:Mob|Phone|T[eé]l)[.:]+ +)?"
    r"(?:\(?(?:\+|0(?!\.))(?:[ ()./-]{0,2}[0-9]){7,15}"
    r"|\(?[0-9]{3}[ )-]{1,2}[0-9]{3}-[0-9]{4})(?=[\s,;]|$)",
}
"""What a form adds to a heading, a remark after a name, and a telephone number in a typed line."""
NAMES = {
    "title": "mr|mrs|ms|mx|miss|dr|prof|professor|rev|sir|dame|herr|frau|dipl|ing|med|mag|mme|mlle|monsieur|madame"
    "|sra|srta|dott|dhr|mevr|drs|phd|md|esq",
    "generation": "jr|sr|jun|sen|junior|senior|ii|iii|iv|[0-9]+",
}
"""Words beside a name, without their accents. Titles are plain words, and make no other person."""
PASTED = {
    "field": "to|cc|bcc|from|an|von|kopie|à|pour|cci|copie|para|cco|aan|van|till|til|do|dw|kime|кому|收件人|抄送|宛先",
    "mark": r"[0-9]{1,4}(?:[.)]| [-\u2013])|\([0-9]{1,4}\)|#[0-9]{1,4}|[a-z]\)|[-*+\u00b7\u2013\u2014]",
    "bullet": r"[\u2022\u2023\u2043\u2190-\u21ff\u25a0-\u25ff\u2610-\u2612\u2700-\u27bf\uf0a7-\uf0fc]\ufe0f?",
    "and": "&|and|und|et|y|e|en|och|og|i|ve",
}
"""What may begin a pasted line: the name of a mail's field, the mark of a list's item, or a bullet, which needs no
space after it. And the word before the last item.
"""
_ADDRESS = r"[^\s@<>()\[\]:,;]{1,64}@[^\s@<>()\[\]:,;&]{1,255}"
REWRITTEN = {
    r"^(?: ?>){1,9} ?": "",
    r"^mailto:([^\s?]{1,2000})\?[^\s]{0,2000}$": r"\1",
    rf"\[([^\[\]]{{1,200}})\]\(mailto:({_ADDRESS})\)": r"\1 <\2>",
    rf"({_ADDRESS}) ?<mailto:\1>": r"\1",
    rf"(?:[\[\u2039\uff1c]|&lt;|<(?=mailto:))(?:mailto:)?({_ADDRESS})(?:[\]>\u203a\uff1e]|&gt;)": r"<\1>",
    r"[\u201c\u201e\u00ab] ?([^\u201c\u201d\u00bb<>]{1,200}?) ?[\u201c\u201d\u00bb] ?<": r'"\1" <',
    rf"^([^@<>(),;\t]{{1,200}} \([^@<>()]{{1,80}}\))[ :\u2013-]{{1,3}}({_ADDRESS})$": r"\1 <\2>",
    r"([a-z>]) ?[\uff0c\u3001\u060c] ?(?=[^@]{1,200}@)": r"\1, ",
    r"([a-z>]) ?[\uff1b\u061b] ?": r"\1; ",
    rf"(@[^\s@,;]{{1,255}}),? (?:{PASTED['and']}) (?=[^@,;\t]{{1,200}}@)": r"\1, ",
    rf"(@[^\s@,;]{{1,255}}) / (?={_ADDRESS})": r"\1, ",
    r'^[^@<>",;:\t]{1,40}[:\uff1a] *;?,? *(?=[^:\t@]{1,200}@[^:\t@]{1,300}@[^:\t]{1,300})': "",
    rf"(@[^@]{{1,300}}[,;] {_ADDRESS})\.$": r"\1",
    rf"(>[^@]{{1,300}}<{_ADDRESS}>)\.$": r"\1",
    rf"^({_ADDRESS}\.[A-Za-z]{{2,63}})\.$": r"\1",
}
"""How programs and people write recipients, and the plain form of that. In order: a quoted mail; a link with a subject;
one in Markdown or Outlook; other brackets; other quotes; a remark after the name; other commas and semicolons;
"and"; slashes; any label before several recipients; the full stop after them, or after an address alone on its line.
"""
