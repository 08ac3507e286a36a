// A result of every counting method, counted here from made-up ballots, to look at.

import { countQuestion } from "/lib/counting/index.mjs";
import { outcomeOf } from "/lib/counting/outcome.mjs";
import { turnoutView } from "/ui/charts/turnout.mjs";
import { questionResult, resultView, storiesOf } from "/ui/charts.mjs";
import { html, openPage } from "/ui/page.mjs";

const PEOPLE = ["Ada Lovelace", "Grace Hopper", "Katherine Johnson", "Dorothy Vaughan", "Annie Easley"];
const GRADES = ["Excellent", "Good", "Fair", "Poor", "Reject"];

const question = (method, text, rules, more) => ({
  ...{ text, method, options: PEOPLE, max_choices: 5, rules, grades: [], write_ins: 0, declared: [] },
  ...more,
});

const MARKS = [
  [[0], 31],
  [[1], 31],
  [[2], 14],
  [[3], 9],
  [[], 4],
];
const RANKED = [
  [[0, 2, 1], 31],
  [[1, 2], 29],
  [[2, 1, 0], 21],
  [[3, 2, 0], 12],
  [[4, 3], 9],
  [[4], 3],
  [[], 2],
];
const NUMBERS = [
  [[1, 2, 3, 4, 5], 31],
  [[4, 1, 2, 3, -1], 29],
  [[3, 2, 1, 4, 5], 21],
  [[2, 5, 3, 1, 4], 12],
];
const GRADED = [
  [[0, 1, 2, 3, 4], 31],
  [[3, 0, 1, 2, 4], 29],
  [[2, 1, 0, 3, 3], 21],
  [[4, 1, 2, 0, 1], 12],
];

const LISTS = [
  { name: "Harbour", candidates: ["Ines Vidal", "Jan Novak", "Kai Berg", "Lea Roth", "Mio Tanaka", "Noor Aziz"] },
  { name: "Meadow", candidates: ["Olu Ade", "Pia Lund"] },
  { name: "Old Town Students", candidates: ["Quim Serra", "Rosa Marin", "Sami Koski"] },
  { name: "Night Owls", candidates: ["Tomas Rey"] },
];
const byLists = (method, text, rules, votes = 1) =>
  question(
    method,
    text,
    { lists: LISTS, exhausted: "vacant", threshold: ">=1/20", ...rules },
    { options: LISTS.flatMap(({ candidates }) => candidates), max_choices: votes },
  );
const HEAPED = [
  [[1, 1, 2], 61],
  [[0, 3, 4], 58],
  [[6, 6, 7], 97],
  [[8, 9, 9], 55],
  [[11], 29],
];
const listVotes = (...votes) => votes.map((count, list) => [[12 + list], count]);

/** @type {[any, any][]} */
const CASES = [
  [question("plurality", "Who shall chair?", {}), MARKS],
  [question("approval", "Whom would you accept?", { seats: 2 }), RANKED],
  [question("irv", "Who shall be mayor?", {}), RANKED],
  [question("stv", "Who sits on the board?", { seats: 3 }), RANKED],
  [question("schulze", "Who shall speak for us?", {}), NUMBERS],
  [question("majority_judgement", "How good is each of them?", {}, { grades: GRADES }), GRADED],
  [question("score", "Points for each", { max_score: 5 }), NUMBERS],
  [
    question("irv", "A tie, and no lot", {}, { options: PEOPLE.slice(0, 3) }),
    [
      [[0], 3],
      [[1], 2],
      [[2, 1], 1],
    ],
  ],
  [
    question("plurality", "A written name", {}, { write_ins: 1 }),
    [
      [["olu\u202e ade"], 3],
      [[0], 1],
      [[], 12],
    ],
  ],
  [question("meek", "Three seats by Meek", { seats: 3 }), RANKED],
  [question("star", "Points, then a final", {}), NUMBERS],
  [
    question("motion", "Change the statutes?", { needs: ">=2/3", quorum: 3 }, { options: ["Yes", "No", "Abstain"] }),
    [
      [[0], 21],
      [[1], 10],
      [[2], 2],
    ],
  ],
  [byLists("open_list", "Student parliament", { seats: 11, formula: "sainte_lague" }, 3), HEAPED],
  [byLists("closed_list", "Works council", { seats: 7, formula: "largest_remainder" }), listVotes(131, 58, 77, 9)],
  [
    byLists("closed_list", "A tie between lists", { seats: 4, formula: "dhondt", ties: "decide" }),
    listVotes(60, 20, 25),
  ],
  [question("cumulative", "Three votes each", { seats: 3 }, { max_choices: 3 }), HEAPED.slice(0, 2)],
];

const LOT = [1, 0, ...Array.from({ length: 14 }, (_, place) => place + 2)];
const counted = CASES.map(([asked, ballots]) => {
  const { options, write_ins: writeIns } = asked;
  const own = {
    ...asked,
    writeIns,
    maxChoices: asked.max_choices,
    candidates: writeIns ? [...options, ""] : options,
    other: writeIns ? options.length : null,
  };
  return [asked, countQuestion(own, ballots, LOT)];
});

const START = Date.UTC(2027, 5, 14, 8);
const points = [0, 12, 60, 95, 100, 130, 180, 188, 240].map((cast, at) => ({
  at: new Date(START + at ** 2 * 3_600_000).toISOString(),
  cast,
}));

const resultsOf = (some) => ({
  ...{ title: "Board 2027", questions: some.map(([asked]) => asked) },
  tally: { questions: some.map(([, result]) => result) },
  outcome: some.map(([asked, result]) => outcomeOf(asked, result)),
});
const whole = (more) => ({ ...resultsOf(counted.slice(0, 1)), ...more });
const attestations = [1, 2, 3].map((node) => ({ node, agrees: true }));

const view = () => html`
  <h1>Results</h1>
  ${turnoutView({ points, roll: 412 })}
  ${resultView(whole({ status: "tallied", disputed: false, attestations }), { servers: 3 })}
  ${storiesOf(resultsOf(counted)).map((story) => questionResult(story))}
`;

await openPage({ areas: ["charts"], languages: ["en", "de", "fr"], view });
