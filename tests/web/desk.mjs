// The console's desk without a browser. It reads one task on each line, does it at a real node, and prints the answer.
// Arguments: the node's address, and the organiser's access token.

import { createInterface } from "node:readline";

const [node, access] = process.argv.slice(2);
globalThis.location = new URL(node);
globalThis.isSecureContext = true;
globalThis.HTMLFontElement = class {};
globalThis.addEventListener = () => {};
globalThis.document = {
  baseURI: node,
  documentElement: { lang: "en" },
  createTreeWalker: () => null,
  querySelector: (selector) => (selector === "meta[name=nodes]" ? { getAttribute: () => node } : null),
};

const { api } = await import("../../web/ui/api.mjs");
const { Desk } = await import("../../web/manage/desk.mjs");
const { newCandidate } = await import("../../web/manage/contests/contest.mjs");
const { bodyOf, correctionBody, draftOf } = await import("../../web/manage/contests/draft.mjs");
const { firstFault } = await import("../../web/manage/contests/checks.mjs");
const people = await import("../../web/manage/contests/people.mjs");

api.keep.save({ access, refresh: "", user: { roles: ["organiser"] }, until: 4e12 });
const desk = new Desk({ update() {} }, () => {});

/** Types the `right` candidate over the `wrong` name, and answers if the editor asks. Either may be missing. */
function mend({ office, wrong, right, isSame }) {
  const { draft } = desk;
  const contest = draft.contests[office];
  const named = (text) => contest.candidates.find(({ name }) => name === text);
  if (!wrong) contest.candidates.push(newCandidate());
  const line = named(wrong ?? "");
  people.typeOver(draft, contest, line, right?.name ?? "");
  if (people.isInDoubt(line)) {
    if (isSame) people.confirmSamePerson(draft, line);
    else people.confirmSomebodyElse(contest, line);
  }
  if (right && !isSame) named(right.name).details = { ...named(right.name).details, ...right.details };
  desk.typed();
}

const tasks = {
  async open(id, isToCorrect) {
    await desk.open("");
    await desk.open(id, isToCorrect);
    return desk.draft.contests;
  },
  mend,
  reword: (text) => Object.assign(desk.draft.contests[0], { text }),
  fault: () => firstFault(desk.draft.contests),
  contests: () => bodyOf(desk.draft).contests,
  reload: () => desk.reload().then(() => desk.hasConflicts),
  save: () => desk.save(),
  correction: () => correctionBody(desk.election, desk.draft),
  writtenBack: (election) => bodyOf(draftOf(election)),
  sameKeys: (texts) => texts.map(people.sameKey),
};

for await (const line of createInterface({ input: process.stdin })) {
  const [task, ...values] = JSON.parse(line);
  console.log(JSON.stringify((await tasks[task](...values)) ?? null));
}
process.exit();
