// @ts-check
// Members whom the committee names by typing.

import { called } from "../../lists/naming.mjs";
import { t } from "../../ui/i18n.mjs";
import { Stopped } from "../parts/prompt.mjs";

/** @param {unknown} name @param {string} field */
const unknownMember = (name, field) => new Stopped(t("nominations.paper.unknown", { name: String(name) }), field);

/**
 * Returns what names the member on each line to the nodes. With the way "code" only the code file has names.
 * @param {import("../desk.mjs").Desk} desk @param {string} text @param {string} field
 */
export async function memberKeys(desk, text, field) {
  const names = text.split("\n").flatMap((line) => line.trim() || []);
  if (desk.mails || !names.length) return names;
  const file = await desk.codes.need();
  return names.map((name) => {
    const matches = called(file.members, name);
    if (matches.length !== 1) throw unknownMember(name, field);
    return matches[0].voter;
  });
}

/**
 * Puts the refusal of a name that is not on the roll at its field. Any other error stays as it is.
 * @param {import("../../ui/api.mjs").Refused} error @param {string} field
 */
export function refusalAt(error, field) {
  const name = ["UnknownVoter", "AmbiguousMember"].includes(error.refusal ?? "") && error.values.name;
  return name ? unknownMember(name, field) : error;
}
