// The roll as it stands, page by page: find somebody, correct an address, take somebody off, mail somebody again.

import { api } from "../ui/api.mjs";
import { ask, button, dialog, field } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";

const PAGE = 1000;
const SHOWN = 10;
const FORM = "correct";

export class RollList {
  #voters = [];
  #next = null;
  #shown = SHOWN;
  #wanted = "";
  /** Who is being corrected or removed: { id, email, weight }. */
  #one = { id: "", email: "", weight: 1 };
  #said = "";

  /** @param {import("./desk.mjs").Desk} desk @param {boolean} [isWaiting] Only who has not begun to vote. */
  constructor(desk, isWaiting = false) {
    this.desk = desk;
    this.isWaiting = isWaiting;
  }

  /** Reads it anew; what is shown stays until then. */
  async load() {
    const first = this.desk.election.roll_size ? await this.#page() : { voters: [], next: null };
    [this.#voters, this.#next] = [first.voters, first.next];
    await this.#fill();
  }

  #page(cursor = null) {
    const query = new URLSearchParams({ limit: String(PAGE), ...(cursor && { cursor }) });
    return api.get(`${this.desk.path}/roll?${query}`);
  }

  /** Until there are as many as are to be shown: those who are looked for may be few among many. */
  async #fill() {
    while (this.#next && this.#found.length <= this.#shown) {
      const { voters, next } = await this.#page(this.#next);
      this.#voters.push(...voters);
      this.#next = next;
    }
  }

  get #found() {
    const fits = ({ email, status }) => (email ?? "").includes(this.#wanted) && !(this.isWaiting && status === "began");
    return this.#voters.filter(fits).sort((one, other) => (one.email ?? "").localeCompare(other.email ?? ""));
  }

  view() {
    const { desk } = this;
    if (!this.#voters.length) return nothing;
    const found = this.#found;
    const onMore = () => desk.try(() => this.#look({ shown: this.#shown + 5 * SHOWN }));
    return html`
      <section class="roll">
        <h2>${t(this.isWaiting ? "roll.waiting" : "roll", { count: desk.election.roll_size })}</h2>
        ${desk.election.roll_size > SHOWN ? this.#search() : nothing}
        <p role="status">${this.#said}</p>
        ${found.length ? html`<ul class="people">${found.slice(0, this.#shown).map((voter) => this.#line(voter))}</ul>` : html`<p>${t("roll.nobody")}</p>`}
        ${found.length > this.#shown ? button(t("roll.more"), { onClick: onMore }) : nothing}
        ${this.#correcting()} ${this.#removing()}
      </section>
    `;
  }

  #search() {
    const onInput = (text) => this.#look({ wanted: text.trim().toLowerCase() }).catch(() => {});
    return field({ name: "find", label: t("roll.find"), type: "search", value: this.#wanted, onInput });
  }

  async #look({ wanted = this.#wanted, shown = SHOWN }) {
    [this.#wanted, this.#shown] = [wanted, shown];
    this.desk.page.update();
    await this.#fill();
    this.desk.page.update();
  }

  #line(voter) {
    const { status, late_voters: late } = this.desk.election;
    const isWaiting = voter.status !== "began";
    const mayMend = status === "draft" || (status === "open" && late && isWaiting);
    const tool = (key, act) =>
      html`<button type="button" class="button quiet" aria-label=${t(`${key}.of`, { email: voter.email })} @click=${act}>${t(key)}</button>`;
    return html`
      <li>
        <div>${voter.email ?? ""} ${voter.weight === 1 ? nothing : html`<span class="soft">${t("roll.votes", { count: voter.weight })}</span>`}</div>
        ${status === "draft" ? nothing : html`<span class="soft">${t(`roll.${voter.status}`)}</span>`}
        <span class="tools" ?hidden=${!mayMend && !(status === "open" && isWaiting)}>
          ${status === "open" && isWaiting ? tool(voter.status === "added" ? "roll.invite" : "roll.mail", () => this.#mail(voter)) : nothing}
          ${mayMend ? tool("roll.correct", () => this.#ask(FORM, voter)) : nothing}
          ${mayMend ? tool("roll.remove", () => this.#ask("off", voter)) : nothing}
        </span>
      </li>
    `;
  }

  #ask(id, voter) {
    this.#one = { ...voter };
    this.#said = "";
    this.desk.page.update();
    ask(id);
  }

  #correcting() {
    const email = field({
      ...{ name: "corrected", label: t("voters.email"), value: this.#one.email, type: "email", inputmode: "email" },
      onInput: (value) => (this.#one.email = value),
    });
    const weight = field({
      name: "weight",
      label: t("voters.weight"),
      value: String(this.#one.weight),
      type: "number",
      inputmode: "numeric",
      onInput: (value) => (this.#one.weight = Number(value)),
    });
    const isDraft = this.desk.election.status === "draft";
    return dialog({
      ...{ id: FORM, title: t("roll.correct.title"), text: html`${email}${isDraft ? weight : nothing}` },
      ...{ yes: t("save"), no: t("cancel"), onYes: () => this.#correct(isDraft) },
    });
  }

  #removing() {
    return dialog({
      ...{ id: "off", title: t("roll.remove.title"), text: this.#one.email, kind: "danger" },
      yes: t("roll.remove"),
      no: t("cancel"),
      onYes: () => this.#change("roll.removed", () => api.delete(this.#path)),
    });
  }

  get #path() {
    return `${this.desk.path}/roll/${this.#one.id}`;
  }

  #correct(isDraft) {
    const { email, weight } = this.#one;
    const changes = isDraft ? { email: email.trim(), weight } : { email: email.trim() };
    return this.#change("roll.corrected", () => api.patch(this.#path, changes));
  }

  #mail(voter) {
    this.#one = { ...voter };
    return this.#change("roll.mailed", () => api.ask("POST", `${this.#path}/mail`, { kind: "invitation" }));
  }

  #change(said, work) {
    return this.desk.try(async () => {
      await work();
      await this.desk.reload();
      await this.load();
      this.#said = t(said, { email: this.#one.email });
    });
  }
}
