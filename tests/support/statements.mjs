// Reads records of results, and prints the statements of each, with their texts in the languages of the arguments.

import { readFileSync } from "node:fs";
import { json } from "node:stream/consumers";
import { positionsOf, statementsOf } from "../../web/lib/statements/index.mjs";
import { speak } from "../../web/ui/i18n.mjs";

process.on("uncaughtException", (error) => {
  console.error(error);
  process.exit(2);
});
globalThis.document = { getElementById: () => null, createTreeWalker: () => null, documentElement: {} };
Object.defineProperty(navigator, "languages", { value: ["en-GB", "pt-PT"] });
globalThis.fetch = async (url) => new Response(readFileSync(url));
const { textOf } = await import("../../web/ui/charts/wording.mjs");
const { verdictsView } = await import("../../web/ui/charts/verdicts.mjs");
const { resultSheet } = await import("../../web/manage/result/files.mjs");

/** The text that a template shows, with its markup. */
function shown(part) {
  if (Array.isArray(part)) return part.map(shown).join("");
  if (part?.strings) return part.strings.map((markup, at) => markup + shown(part.values[at])).join("");
  return ["string", "number"].includes(typeof part) ? String(part) : "";
}

await speak("en", ["charts", "election", "results"]);
const results = (await json(process.stdin)).map((record) => ({
  statements: [
    ...record.questions.flatMap((_, number) => statementsOf(record, number)),
    ...positionsOf(record).flatMap(({ statements }) => statements),
  ],
  card: shown(verdictsView(record)),
  sheet: resultSheet(record),
  texts: {},
}));
for (const language of process.argv.slice(2)) {
  await speak(language, ["charts", "election"]);
  for (const { statements, texts } of results) texts[language] = statements.map((statement) => textOf(statement));
}
for (const result of results) console.log(JSON.stringify(result));
