// @ts-check
// Warns of a Yes/No question that elects somebody whom it does not name.

import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { isNamedIn } from "../contests/people.mjs";

/** @param {import("../contests/contest.mjs").Contest[]} contests */
export const nomineeNotices = (contests) =>
  contests.flatMap(({ text, nominee: name }) =>
    name && !isNamedIn(text, name) ? [notice({ kind: "warn", text: t("effects.nominee", { name }) })] : [],
  );
