// The agenda: votes and other items are added, amended, put into order and dropped. A vote leaves it when it is opened.

import { api } from "../../ui/api.mjs";
import { asWritten, button, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { fullText } from "../../ui/motion.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { Component } from "../parts/component.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { WithoutVote } from "../result/without-vote.mjs";
import { readProxies } from "../roll/proxy-list.mjs";
import { rowButton } from "./controls.mjs";
import { Editor, newVote, unsavedVote } from "./editor.mjs";
import { Exclusions } from "./exclusions.mjs";
import { ItemForm, itemsOf } from "./items.mjs";
import { Obstacles } from "./obstacles.mjs";
import { held, heldList, unopened, wording } from "./votes.mjs";

export class Screen extends Component {
  /** @type {Editor | ItemForm | null} */
  #editor = null;
  /** How many members have answered motions for their holders. */
  #directed = 0;
  exclusions = new Exclusions(this.desk);
  obstacles = new Obstacles(this.desk);
  withoutVote = new WithoutVote(this.desk);

  async load() {
    await this.#loadParts();
    const unsaved = !this.desk.isObserver && unsavedVote(this.desk);
    if (unsaved) await this.#edit(unsaved);
  }

  async #loadParts() {
    const { desk } = this;
    const parts = [this.exclusions.load(), this.obstacles.load(), this.withoutVote.load(desk.meeting.votes)];
    const [list] = await Promise.all([readProxies(desk), ...parts]);
    this.#directed = list?.proxies.filter(({ directed }) => directed).length ?? 0;
  }

  #answersNotice() {
    if (!this.#directed || this.desk.isObserver) return nothing;
    const title = t("agenda.answered", { count: this.#directed });
    return notice({ kind: "warn", title, text: t("agenda.answered.text") });
  }

  /** A change to one item can also change who is unopposed in the others. */
  #reload = async () => {
    await this.desk.reload();
    await this.#loadParts();
  };

  async #edit(vote) {
    const editor = new Editor(this.desk, vote, this.#leave);
    await editor.load();
    this.#editor = editor;
  }

  #leave = async () => {
    const { desk } = this;
    await desk.try(this.#reload);
    this.#editor = null;
    desk.page.turn();
  };

  async #open(vote) {
    if (await this.desk.try(() => this.#edit(vote))) this.desk.page.turn();
  }

  #openItem(item) {
    this.#editor = new ItemForm(this.desk, item, this.#leave);
    this.desk.page.turn();
  }

  #vote({ id }) {
    return unopened(this.desk.meeting).find((vote) => vote.id === id);
  }

  #voteView(vote) {
    if (!this.withoutVote.results.has(vote.id)) return html`${wording(vote)} ${this.exclusions.view(vote)}`;
    return html`${fullText(vote.description)} ${this.withoutVote.view(vote)}`;
  }

  view() {
    const amendsVote = this.#editor instanceof Editor && this.#editor.vote.id;
    if (this.#editor) return html`${amendsVote ? this.#answersNotice() : nothing}${this.#editor.view()}`;
    const { desk } = this;
    const items = itemsOf(desk).filter((item) => !item.is_vote || this.#vote(item));
    const content = (item, vote = this.#vote(item)) =>
      vote ? this.#voteView(vote) : html`${fullText(item.text)}<p class="soft">${t("agenda.item.plain")}</p>`;
    const line = (item, at) => html`
      <li class="card"><h2>${asWritten(item.title)}</h2>${content(item)} ${desk.isObserver ? nothing : this.#tools(items, at)}</li>
    `;
    return html`
      <h1>${t("stage.agenda")}</h1>
      <p class="lead">${t(unopened(desk.meeting).length ? "chair.agenda" : "chair.agenda.empty")}</p>
      ${this.#answersNotice()}
      <ol class="agenda">${items.map(line)}</ol>
      ${this.obstacles.view()}
      ${desk.problems()} ${desk.isObserver ? nothing : this.#actions()} ${heldList(held(desk.meeting))}
    `;
  }

  #actions() {
    const { desk } = this;
    const next = desk.meeting.state === "running" ? "room" : "summary";
    return html`
      <div class="actions">
        ${button(t("chair.add"), { kind: "main", onClick: () => this.#open(newVote(desk.meeting)) })}
        ${button(t("agenda.item.add"), { onClick: () => this.#openItem() })}
        ${button(t("onward"), { onClick: () => desk.go(next) })}
      </div>
    `;
  }

  #askToDrop({ id, title, is_vote: isVote }) {
    const { desk } = this;
    const path = isVote ? `/api/elections/${id}` : `${desk.meetingPath}/items/${id}`;
    const vote = this.#vote({ id });
    // What was declared or ruled on stays in the record, so it is cancelled and not deleted.
    const isFinal = vote?.declared_at || this.withoutVote.results.get(id)?.rulings?.length;
    const drop = () => (isFinal ? act(desk, "cancel", {}, vote) : api.delete(path));
    const onYes = () => desk.try(() => drop().finally(this.#reload));
    const text = isFinal ? t("desk.drop.text") : t(isVote ? "chair.drop.text" : "agenda.item.drop");
    confirmStep(desk, { title: t("chair.drop.of", { title }), text, yes: t("chair.drop"), onYes });
  }

  /** These come first. If the agenda is no longer the one that is shown, the newer one is shown instead. */
  #reorder(items) {
    const { desk } = this;
    const order = { votes: items.map(({ id }) => id), version: desk.meeting.agenda_version };
    return desk.try(() => api.put(`${desk.meetingPath}/agenda`, order).finally(this.#reload));
  }

  #tools(items, at) {
    const { desk } = this;
    const item = items[at];
    const tool = (key, work) => rowButton(t(key), item.title, work);
    const all = itemsOf(desk);
    const swap = (first) => () =>
      this.#reorder([...all.slice(0, all.indexOf(items[first])), items[first + 1], items[first]]);
    return html`<div class="tools">
      ${tool("chair.amend", () => (item.is_vote ? this.#open({ id: item.id }) : this.#openItem(item)))} ${at ? tool("chair.earlier", swap(at - 1)) : nothing}
      ${at < items.length - 1 ? tool("chair.later", swap(at)) : nothing} ${tool("chair.drop", () => this.#askToDrop(item))}
    </div>`;
  }
}
