// An admin hands an election over, when its organiser is gone.

import { api } from "../ui/api.mjs";
import { ask, button, dialog, field, notice } from "../ui/components.mjs";
import { formDialog, linkButton, openDialog } from "../ui/controls.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { Work } from "../ui/work.mjs";

export class Successors extends Work {
  #elections = [];
  #chosen = "";
  #email = "";
  #said = "";

  async #load() {
    this.#elections = (await api.get("/api/unfinished-elections")).elections;
  }

  view() {
    const open = () => {
      openDialog("successors");
      this.try(() => this.#load());
    };
    const content = html`<p>${t("successor.why")}</p>
      ${this.#elections.length ? this.#form() : html`<p>${this.busy ? t("ops.loading") : t("successor.none")}</p>`}
      ${this.problems()} ${this.#said ? notice({ kind: "good", text: this.#said }) : nothing}`;
    return html`<div class="actions">${linkButton(t("successor.title"), open)}</div>
      ${formDialog({ id: "successors", title: t("successor.title"), content })}`;
  }

  #form() {
    const line = ({ id, title, organiser }) => [id, `${title} (${organiser.email ?? "–"})`];
    const options = /** @type {[string, string][]} */ ([["", t("successor.choose")], ...this.#elections.map(line)]);
    const election = field({
      ...{ name: "election", label: t("successor.election"), value: this.#chosen, options },
      ...{ error: this.errorAt("election"), onInput: (value) => (this.#chosen = value) },
    });
    const email = field({
      ...{ name: "successor", label: t("successor.email"), type: "email", inputmode: "email", value: this.#email },
      ...{ error: this.errorAt("successor"), onInput: (value) => (this.#email = value) },
    });
    const question = dialog({
      ...{ id: "hand-over", title: t("successor.sure", { email: this.#email }), text: t("successor.sure.text") },
      ...{ yes: t("successor.go"), no: t("successor.no"), onYes: () => this.#handOver() },
    });
    return html`<form class="column" novalidate @submit=${(event) => this.#check(event)}>
      ${election} ${email}
      <div class="actions">${button(t("successor.go"), { kind: "main", type: "submit", busy: this.busy })}</div>
    </form>${question}`;
  }

  #check(event) {
    event.preventDefault();
    if (!this.#chosen) return this.refuse("election", t("successor.choose"));
    this.page.update();
    ask("hand-over");
  }

  explain(error) {
    const problem = super.explain(error);
    return problem.field === "email" ? { ...problem, field: "successor" } : problem;
  }

  #handOver() {
    this.#said = "";
    return this.try(async () => {
      const email = this.#email.trim();
      await api.post(`/api/elections/${this.#chosen}/hand-over`, { email });
      [this.#said, this.#chosen, this.#email] = [t("successor.done", { email }), "", ""];
      await this.#load();
    });
  }
}
