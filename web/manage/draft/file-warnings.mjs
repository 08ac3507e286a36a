// @ts-check
// What the nodes doubted when they read an election file. It is shown until the draft's contests are changed.

import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";

/** @import { Election } from "../desk.mjs" */

/** The nodes' answers to the files, by the ids of their drafts. @type {Map<string, Election>} */
const answers = new Map();

/** @param {Election} answer */
export function keepFileWarnings(answer) {
  if (answer.warnings?.length) answers.set(answer.id, answer);
}

/** Shows the warnings, which the nodes word in English. @param {Election} election */
export function fileWarnings({ id, contests }) {
  const answer = answers.get(id);
  if (!answer || JSON.stringify(answer.contests) !== JSON.stringify(contests)) return nothing;
  const text = answer.warnings?.map(
    (warning) => html`<span lang="en">${warning[0].toUpperCase()}${warning.slice(1)}.</span><br />`,
  );
  return notice({ kind: "warn", title: t("file.warnings"), text });
}
