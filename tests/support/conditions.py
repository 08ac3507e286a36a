"""Questions whose outcome depends on conditions."""

from ballot.voting.definitions.definition import Question
from ballot.voting.definitions.entering import as_defined

YES, NO = [0], [1]
OWNERS = [{"needs": ">1/2", "of": "roll", "by": "heads"}, {"needs": ">=2/3", "of": "roll", "by": "weight"}]
HOUSES = [{"needs": ">1/2", "group": "Clergy"}, {"needs": ">1/2", "group": "Laity"}]


def motion(**rules):
    return as_defined(Question("Agreed?", "motion", ["Yes", "No", "Abstain"], 1, rules))


def office(**rules):
    return as_defined(Question("Who?", "plurality", ["Ada", "Bo", "Cy"], 1, rules))
