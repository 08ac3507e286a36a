// What the console says about the groups that may answer a question.

import { canPassOutvoted } from "../../lib/counting/conditions.mjs";
import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { address } from "../parts/route.mjs";

/** Stands above a question that is not for everybody. */
export const onlyFor = ({ groups }) =>
  groups?.length ? html`<p class="only">${t("groups.only", { names: groups.join(", ") })}</p>` : nothing;

/** Questions are written before the list comes, when they could not ask for groups yet. */
export function unusedGroups({ election, meeting }, onRoll) {
  const questions = (meeting?.votes ?? [election]).flatMap((vote) => vote.questions);
  if (!onRoll.length || !questions.length || questions.some(({ groups }) => groups?.length)) return nothing;
  const link = address(election.id, meeting ? "agenda" : "questions");
  return notice({ text: html`${t("groups.unused")} <a href=${link}>${t("groups.unused.go")}</a>` });
}

/**
 * Warns of a motion that could pass with more No than Yes.
 * @param {import("../../lib/counting/conditions.mjs").Conditional} question @param {string[]} groups Those on the roll.
 */
export const outvotedWarning = (question, groups, title = "") =>
  canPassOutvoted(question, groups) ? notice({ kind: "warn", title, text: t("electing.outvoted") }) : nothing;
