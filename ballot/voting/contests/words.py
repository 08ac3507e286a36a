"""The wording of a Yes/No vote on a candidate. It is part of the derived ballot, so all nodes must agree on it."""

from typing import NamedTuple

from ..definitions.language import Language


class BallotWords(NamedTuple):
    """`question` asks whether the unopposed candidate `{name}` is elected."""

    yes: str
    no: str
    question: str


_WORDS: dict[Language, BallotWords] = {
    "en": BallotWords("Yes", "No", "{name} is unopposed. Do you elect this candidate?"),
    "de": BallotWords("Ja", "Nein", "{name} kandidiert ohne Gegenkandidatur. Wählen Sie diese Person?"),
    "fr": BallotWords("Oui", "Non", "{name} se présente sans adversaire. Élisez-vous cette personne ?"),
    "es": BallotWords("Sí", "No", "{name} se presenta sin oposición. ¿Elige a esta persona?"),
    "it": BallotWords("Sì", "No", "{name} si candida senza avversari. Elegge questa persona?"),
    "pt": BallotWords("Sim", "Não", "{name} concorre sem oposição. Elege esta pessoa?"),
    "nl": BallotWords("Ja", "Nee", "{name} heeft geen tegenkandidaat. Kiest u deze kandidaat?"),
    "pl": BallotWords("Tak", "Nie", "{name} kandyduje bez kontrkandydatów. Czy wybierasz tę osobę?"),
    "uk": BallotWords("Так", "Ні", "{name} балотується без суперників. Ви обираєте цю особу?"),
    "tr": BallotWords("Evet", "Hayır", "{name} rakipsiz aday. Bu kişiyi seçiyor musunuz?"),
    "ar": BallotWords("نعم", "لا", "ترشح {name} بلا منافس. هل تنتخب هذا المرشح؟"),
    "zh": BallotWords("赞成", "反对", "{name} 没有竞争对手。您是否选举此候选人？"),
}


def ballot_words(language: Language) -> BallotWords:
    return _WORDS[language]
