// @ts-check
// Whether voters are mailed the result as soon as it is final, or the organiser announces it herself.

import { api, Refused } from "../../ui/api.mjs";
import { choice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { action } from "./action.mjs";

/**
 * Goes with the invitations, which must not fail for it, as during an upgrade. An earlier choice stands.
 * Throws NoAnswer. @param {`/api/elections/${string}`} path
 */
export async function scheduleResultMail(path) {
  try {
    if ((await api.get(`${path}/result-mail`)).chosen) return;
    await api.put(`${path}/result-mail`, { automatic: true });
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
  }
}

export class ResultMail {
  #isAutomatic = false;

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
  }

  get #isOffered() {
    const { election, mails, isObserver } = this.desk;
    return mails && !isObserver && !["draft", "tallied", "cancelled"].includes(election.status);
  }

  async load() {
    if (this.#isOffered) this.#isAutomatic = (await api.get(`${this.desk.path}/result-mail`)).automatic;
  }

  view() {
    if (!this.#isOffered) return nothing;
    /** @param {"automatic" | "own"} value */
    const option = (value) =>
      choice({
        name: "result-mail",
        value,
        label: t(`announce.${value}`),
        about: t(`announce.${value}.about`),
        checked: this.#isAutomatic === (value === "automatic"),
        onChange: () => this.#choose(value === "automatic"),
      });
    const options = html`<fieldset><legend class="unseen">${t("announce")}</legend>${option("automatic")}${option("own")}</fieldset>`;
    return action("announce", t("announce"), options);
  }

  /** @param {boolean} automatic */
  async #choose(automatic) {
    const before = this.#isAutomatic;
    this.#isAutomatic = automatic;
    if (!(await this.desk.try(() => api.put(`${this.desk.path}/result-mail`, { automatic }))))
      this.#isAutomatic = before;
    this.desk.page.update();
  }
}
