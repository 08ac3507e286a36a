// How voters sign in: a plain question, folded away for a club whose members all have an address.

import { traitsOf } from "../../schemes/index.mjs";
import { api } from "../../ui/api.mjs";
import { button, choice, notice } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { checkbox } from "../parts/choices.mjs";
import { confirmStep } from "../parts/confirmation.mjs";

const WAYS = ["mail", "code", "both"];

export class WayQuestion {
  #isOpen = false;

  /** @param {import("../desk.mjs").Desk} desk @param {() => Promise<unknown>} onChosen */
  constructor(desk, onChosen) {
    this.desk = desk;
    this.onChosen = onChosen;
  }

  open() {
    this.#isOpen = true;
    this.desk.page.update();
    document.getElementById("change-way")?.focus();
  }

  view() {
    const toggle = this.desk.updating(() => (this.#isOpen = !this.#isOpen));
    const label = t(this.#isOpen ? "codes.way.done" : "open.change");
    const link = linkButton(label, toggle, { id: "change-way", name: `${label}: ${t("codes.way.question")}` });
    return html`<section class="panel" id="way">
      <div class="split"><p>${t("codes.way")} <strong>${t(`codes.way.${this.desk.election.way}`)}</strong></p>${link}</div>
      ${this.#isOpen ? this.#fields() : nothing}
    </section>`;
  }

  #fields() {
    const { desk } = this;
    const { way, organiser_key: key, roll_size: size } = desk.election;
    // In some ballot schemes, the way also decides who could learn a vote.
    const trust = traitsOf(desk.election).trust.couldLearn ? "absent" : "trust";
    const line = (value) => {
      const label = t(`codes.way.${value}`);
      const about = html`${t(`codes.way.${value}.text`)} <span class="trust">${t(`codes.way.${value}.${trust}`)}</span>`;
      const state = { checked: value === way, disabled: !mayTurnTo(desk.election, value) };
      return choice({ name: "sign-in", value, label, about, ...state, onChange: () => this.#choose(value) });
    };
    return html`<div>
      <fieldset><legend class="unseen">${t("codes.way.question")}</legend>${WAYS.map(line)}</fieldset>
      ${way === "code" ? nothing : mailedCodeChoice(desk)}
      ${size ? html`<p class="hint">${t(way === "code" ? "codes.way.stays" : "codes.way.late")}</p>` : nothing}
      ${key && way !== "code" ? notice({ kind: "warn", text: t("codes.way.reprint") }) : nothing}
      ${key && !(way === "code" && size) && !isInSession(desk) ? anotherFile(desk, this.onChosen) : nothing}
    </div>`;
  }

  /** @param {string} way */
  async #choose(way) {
    const { desk } = this;
    await desk.try(async () => {
      await desk.codes.chooseWay(way);
      await this.onChosen();
    });
    // After a refusal the browser's mark goes back to what holds.
    /** @type {HTMLInputElement | null} */
    const current = document.querySelector(`[name=sign-in][value=${desk.election.way}]`);
    if (current) current.checked = true;
  }
}

/** Without it, the link in each member's mail signs them in. @param {import("../desk.mjs").Desk} desk */
function mailedCodeChoice(desk) {
  const onChange = (isChecked) =>
    desk.try(async () => {
      desk.type({ personal_links: !isChecked });
      await desk.save();
    });
  const isRequired = !desk.draft.personal_links;
  return checkbox("mailed-code", t("codes.way.require"), isRequired, onChange, t("codes.way.require.hint"));
}

/** Then a new file would void every letter in the hall. The room has another way on. @param {import("../desk.mjs").Desk} desk */
const isInSession = ({ election, meeting }) => meeting?.state === "running" && election.way !== "mail";

/** For a file that is lost, and for the copy of an election whose file was destroyed after the count. */
function anotherFile(desk, onChosen) {
  const drop = () =>
    desk.try(async () => {
      desk.take(await api.patch(desk.path, { organiser_key: "" }));
      await onChosen();
    });
  const step = { yes: t("codes.anew"), text: t("codes.anew.text"), onYes: drop };
  return html`<p>${button(step.yes, { onClick: () => confirmStep(desk, step) })}</p>`;
}

/** The nodes either have the names and addresses of a roll, or they do not. */
const mayTurnTo = ({ way, roll_size: size }, other) => !size || (way === "code") === (other === "code");
