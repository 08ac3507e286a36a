// @ts-check
// The whole count in one go, for an organiser who holds the only key. It checks all that a trustee's page checks.

import { bestStore } from "../../../lib/client/store.mjs";
import { UpdateNeeded } from "../../../lib/format/newer.mjs";
import { api } from "../../../ui/api.mjs";
import { t } from "../../../ui/i18n.mjs";
import { Counter } from "../trustee/counter.mjs";
import { STORE } from "../trustee/records.mjs";
import { readProgress } from "./sole-trustee.mjs";
import { ballotsIn, doubtsAbout } from "./trustee/count-view.mjs";
import { isFault, openAuditedLog } from "./trustee/log.mjs";

const PAUSE_MS = 250;

/** @type {import("../../interface.mjs").OwnCount} */
export const OWN_COUNT = {
  messages: "trustee-mixnet",

  async count(election, key, { ballots, confirm, tell }) {
    const store = await bestStore(STORE);
    const counter = new Counter(election, { account: api, log: await openAuditedLog(election, store), store, key });
    /** @type {import("../trustee/counter.mjs").OnProgress} */
    const onProgress = (task, value) => tell({ label: t(`mix.task.${task}`), value });
    let review = null;
    while (["shuffle", "shares"].includes((await readProgress(election)).stage)) {
      review ??= await counter.review(onProgress);
      if (review && !review.isApproved) {
        const doubts = doubtsIn(review, ballots, counter.warnings);
        if (doubts.length) await confirm(doubts);
        await counter.approve(review);
        review.isApproved = true;
      }
      if (!(await counter.contribute(onProgress))) await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
  },

  explain(error) {
    if (error.fault === "SecondInput") return t("own.second");
    if (error instanceof UpdateNeeded) return t("own.newer");
    return isFault(error) ? t("own.refused", { detail: error.message }) : "";
  },
};

/**
 * Pressing the button approves only what stood beside it: that many ballots, under her key alone.
 * @param {import("../trustee/counter.mjs").Review} review @param {number} shown @param {string[]} warnings
 */
function doubtsIn(review, shown, warnings) {
  const { names } = review.trustees;
  return [
    ballotsIn(review) === shown ? "" : t("mix.ballots", { number: ballotsIn(review), voters: review.voters }),
    names.length === 1 ? "" : t("own.shared", { names: names.join(", ") }),
    warnings.length ? t("mix.void", { number: warnings.length, first: warnings[0] }) : "",
    ...doubtsAbout(review),
  ].filter(Boolean);
}
