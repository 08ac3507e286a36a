// @ts-check
// The server words the cause of a refusal in English. These are the causes that the committee's forms can meet.

import { t } from "../../ui/i18n.mjs";

/** By their messages. The names that a sentence quotes fill the message. */
const CAUSES = {
  period: /^nominations must close after they open/,
  begun: /^members have begun to nominate/,
  positions: /^two positions/,
  details: /^two details/,
  both_limits: /^a detail has at_most or at_least/,
  reserved: /^['"](?<position>.*)['"] reserves more seats/,
  own_support: /^nobody proposes or supports herself/,
  lacks_detail: /^the nomination of ['"](?<name>.*)['"] lacks the detail ['"](?<detail>.*)['"]/,
  one_office: /^['"](?<name>.*)['"] is unopposed for ['"](?<position>.*)['"], and may hold one office only/,
  undecided: /^accept or reject these first: (?<names>.*)/,
  running: /^members can nominate until/,
  too_long: /has (?<length>\d+) characters, and may have (?<limit>\d+)/,
};

/** In the reader's language, if the cause is known. @param {string} detail */
export function refusalText(detail) {
  for (const [cause, pattern] of Object.entries(CAUSES)) {
    const match = pattern.exec(detail);
    if (match) return t(`nominations.refused.${cause}`, { ...match.groups });
  }
  return t("nominations.refused", { detail });
}
