// @ts-check
// Notices of what the organiser changed in a further round.

import { changePhrase } from "../../lib/statements/rounds.mjs";
import { notice } from "../components.mjs";
import { t } from "../i18n.mjs";
import { html, nothing } from "../vendor/lit-html.js";
import { viewOf } from "./wording.mjs";
import { isolated } from "./words.mjs";

/** @import { Schemas } from "#api" */

/** @param {import("../../lib/statements/model.mjs").Phrase[]} changes */
export const changeLines = (changes) =>
  html`${changes.map((change) => html`<span class="lines">${viewOf(change)}</span><br>`)}`;

/** Before a round's count. @param {Pick<Schemas["ElectionView"], "questions" | "round_changes" | "meeting">} election */
export const roundChangeNotices = ({ questions, meeting, round_changes: all = [] }) =>
  all.map((changes, at) => {
    const title = t("rounds.differs") + (all.length > 1 ? `: ${isolated(questions[at].text)}` : "");
    const details = changes.map((change) => changePhrase(change, Boolean(meeting)));
    return changes.length ? notice({ kind: "warn", title, text: changeLines(details) }) : nothing;
  });
