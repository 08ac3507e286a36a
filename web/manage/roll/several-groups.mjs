// @ts-check
// A member in several groups has a ballot for each, and so answers a question that is for two of them twice.

import { isFor } from "../../lib/counting/conditions.mjs";
import { asWritten, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { someOf } from "../parts/names.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";

/** A warning that names such questions and members. @param {import("../desk.mjs").Desk} desk @param {string[]} groups Those of the roll. */
export async function readDoubleVotes(desk, groups) {
  const shared = (desk.meeting?.votes ?? [desk.election])
    .flatMap(({ questions }) => questions)
    .map(({ text, groups: asked }) => ({ text, groups: asked ?? [] }))
    .filter((question) => groups.filter((group) => isFor(question, group)).length > 1);
  /** @type {Map<string, {name: string, groups: string[]}>} */
  const members = new Map();
  // The reader of lists has put the group after the name and the number of each such ballot.
  for (const { number, name, email, group } of shared.length ? await wholeRoll(desk, { find: "(" }) : []) {
    const label = number || name;
    if (!label?.endsWith(` (${group})`)) continue;
    const key = `${label.slice(0, -group.length - 3)} ${email}`;
    members.set(key, {
      name: (name || label).replace(` (${group})`, ""),
      groups: [...(members.get(key)?.groups ?? []), group],
    });
  }
  /** @param {{groups: string[]}} question @param {{groups: string[]}} member */
  const isTwice = (question, member) => member.groups.filter((group) => isFor(question, group)).length > 1;
  const affected = [...members.values()].filter((member) => shared.some((question) => isTwice(question, member)));
  const questions = shared.filter((question) => affected.some((member) => isTwice(question, member)));
  const text = t("groups.twice.text", { questions: questions.map(({ text }) => text).join(" · ") });
  const title = t("groups.twice", { count: affected.length });
  return affected.length
    ? notice({ kind: "warn", title, text: html`${asWritten(someOf(affected))}<br />${text}` })
    : nothing;
}
