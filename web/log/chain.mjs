// @ts-check
// Draws events as a chain. Each row opens to its fields, and to what this browser has verified.

import { BALLOT_KINDS, GROUPS } from "../schemes/events.mjs";
import { api, explain, UnconfirmedRecovery } from "../ui/api.mjs";
import { asWritten, notice } from "../ui/components.mjs";
import { linkButton } from "../ui/controls.mjs";
import { has, locale, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { nameOf } from "./choice.mjs";

/** @import { LedgerEvent } from "../lib/client/events.mjs" */
/** @import { Proof, Verdict, Verifier } from "./verifier.mjs" */

const SHORT_HASH = 8;
const RUN_STEP = 25;

export class Chain {
  /** @type {Set<LedgerEvent>} */
  #opened = new Set();
  /** @type {Map<LedgerEvent, number>} How many events of an unfolded run are listed, by one of them. */
  #unfolded = new Map();
  #verifier;
  #update;

  /** @param {import("./timeline.mjs").Timeline} timeline @param {Verifier} verifier @param {() => void} update */
  constructor(timeline, verifier, update) {
    this.timeline = timeline;
    this.#verifier = verifier;
    this.#update = update;
  }

  /** @param {LedgerEvent} event */
  async verify(event) {
    await this.#verifier.verify(event, this.timeline.filter.election);
    this.#update();
  }

  togglePause() {
    this.#opened.clear();
    this.#unfolded.clear();
    this.timeline.isPaused = !this.timeline.isPaused;
    this.#update();
  }

  /** @param {LedgerEvent[][]} rows */
  view(rows) {
    return html`<ol class="chain">${rows.map((row) => (row.length > 1 ? this.#run(row) : this.#event(row[0])))}</ol>`;
  }

  /** @param {LedgerEvent} event */
  #event(event) {
    const isOpen = this.#opened.has(event);
    const verdict = this.#verifier.verdicts.get(event);
    const toggle = () => {
      if (!this.#opened.delete(event)) this.#opened.add(event);
      this.verify(event);
      this.#pauseWhileReading();
    };
    return html`
      <li class="event" data-kind=${event.kind}>
        ${this.#summary([event], titleView(event), isOpen, toggle)}
        ${isOpen ? html`<div class="inside">${verdictView(event, verdict, this.timeline.filter.election)}</div>` : nothing}
      </li>
    `;
  }

  /** @param {LedgerEvent[]} events */
  #run(events) {
    // A newer event may have joined the run between its drawing and the click.
    const anchor = events.find((event) => this.#unfolded.has(event)) ?? events[0];
    const rowCount = this.#unfolded.get(anchor) ?? 0;
    const ballots = events.filter(({ kind }) => BALLOT_KINDS.includes(kind)).length;
    const others = events.length - ballots;
    const title = html`
      <strong>${ballots ? t("log.ballots", { count: ballots }) : t(subjectOf(events), { count: others })}</strong>
      ${ballots && others ? html`<span class="caption">${t("log.personal.more", { count: others })}</span>` : nothing}
    `;
    const unfold = () => {
      this.#unfolded.set(anchor, rowCount + RUN_STEP);
      this.#pauseWhileReading();
    };
    const foldUp = () => {
      this.#unfolded.delete(anchor);
      for (const event of events) this.#opened.delete(event);
      this.#pauseWhileReading();
    };
    return html`
      <li class="run">
        ${this.#summary(events, title, rowCount > 0, rowCount ? foldUp : unfold)}
        ${rowCount ? html`<ol class="chain">${events.slice(0, rowCount).map((event) => this.#event(event))}</ol>` : nothing}
        ${rowCount && rowCount < events.length ? linkButton(t("log.more"), unfold) : nothing}
      </li>
    `;
  }

  #pauseWhileReading() {
    this.timeline.isPaused = this.#opened.size + this.#unfolded.size > 0;
    this.#update();
  }

  /** @param {LedgerEvent[]} events @param {unknown} title @param {boolean} isOpen @param {() => void} onClick */
  #summary(events, title, isOpen, onClick) {
    const newest = events[0];
    const oldest = events[events.length - 1];
    return html`
      <button type="button" class="row" aria-expanded=${isOpen} @click=${onClick}>
        <span class="index">${newest === oldest ? newest.index : `${oldest.index}–${newest.index}`}</span>
        <span class="title">${title}</span>
        <time datetime=${newest.time}>${shortTime(newest.time)}</time>
        <span class="hashes">
          ${hashView(newest.hash)} <span aria-hidden="true">→</span>
          <span class="unseen">${t("log.previous")}</span> ${hashView(oldest.prev_hash)}
        </span>
        <span class="state">${stateView(events.map((event) => this.#verifier.verdicts.get(event)?.state))}</span>
      </button>
    `;
  }
}

/** Chooses the message for a run without ballots. @param {LedgerEvent[]} events */
function subjectOf(events) {
  if (events.every(({ kind }) => kind === "UserRegistered")) return "log.accounts";
  return events.every(({ kind }) => GROUPS.mail.includes(kind)) ? "log.mail" : "log.personal";
}

/** Says what happened, above the event's name. A void event gets no caption, as it did nothing. @param {LedgerEvent} event */
function titleView(event) {
  const name = nameOf(event);
  const caption = `log.kind.${name}`;
  if (event.void) return html`<strong translate="no">${name}</strong> <span class="tag warn">${t("log.void")}</span>`;
  if (!has(caption)) return html`<strong translate="no">${name}</strong>`;
  return html`<strong>${t(caption, { term: event.term })}</strong> <span class="caption" translate="no">${name}</span>`;
}

/** @param {string} time */
function shortTime(time) {
  const date = new Date(time);
  const isToday = date.toDateString() === new Date().toDateString();
  return date.toLocaleString(locale(), { dateStyle: isToday ? undefined : "medium", timeStyle: "medium" });
}

/** Equal hashes have the same tint, so the eye can follow the chain from row to row. @param {string} hash */
const hashView = (hash) =>
  html`<code class="hash tint-${Number.parseInt(hash[0], 16) % 4}">${hash.slice(0, SHORT_HASH)}</code>`;

/** @param {(Verdict["state"] | undefined)[]} states */
function stateView(states) {
  if (states.includes("rejected")) return html`<span class="tag bad">${t("log.rejected")}</span>`;
  const count = states.filter((state) => state === "verified").length;
  if (count === states.length) return html`<span class="tag good">✓ ${t("log.verified")}</span>`;
  return html`<span class="due">${count ? t("log.verified.some", { count }) : t("log.verify")}</span>`;
}

/** @param {LedgerEvent} event @param {Verdict | undefined} verdict @param {string} [election] That of the timeline. */
function verdictView(event, verdict, election = "") {
  const nameLink = html`<a href="#${election}/${nameOf(event)}">${nameOf(event)}</a>`;
  switch (verdict?.state) {
    case "verified":
      return html`
        ${event.void ? notice({ kind: "warn", text: t("log.void.about") }) : nothing}
        <div>
          <dl class="fields">
            <dt>kind</dt><dd>${event.meaning ? event.kind : nameLink}</dd>
            ${event.meaning ? html`<dt>meaning</dt><dd>${nameLink}</dd>` : nothing}
            <dt>term</dt><dd>${event.term}</dd>
            <dt>time</dt><dd>${event.time}</dd>
            <dt>hash</dt><dd>${event.hash}</dd>
            <dt>prev_hash</dt><dd>${event.prev_hash}</dd>
            ${verdict.fields?.map((field) => html`<dt>${field.name}</dt><dd>${fieldView(field)}</dd>`)}
          </dl>
          ${verdict.fields ? nothing : html`<p class="soft">${t("log.unreadable")}</p>`}
        </div>
        ${proofView(verdict.proof, event)}
      `;
    case "rejected":
      if (verdict.error instanceof UnconfirmedRecovery)
        return notice({ kind: "bad", text: explain(verdict.error).text });
      return notice({
        kind: "bad",
        title: t("log.rejected.about", { reason: verdict.error.message }),
        text: t("log.differ.about"),
      });
    case "unanswered":
      return notice({ kind: "warn", text: explain(verdict.error).text });
    default:
      return html`<p role="status">${t("log.checking")}</p>`;
  }
}

/** @param {import("./fields.mjs").Field} field */
function fieldView({ type, value }) {
  if (type === "election") return html`<a href="#${value}">${value}</a>`;
  if (type === "plain" || (type === "text" && api.user)) return asWritten(value);
  return html`<i>${t(`log.field.${type}`, { count: Number(value) })}</i>`;
}

/** @param {Proof} proof @param {LedgerEvent} event */
const proofView = ({ size, steps, signers, servers }, { kind, meaning }) => html`
  <ul class="proof">
    <li><strong>${t("log.proof.hash")}</strong> ${t("log.proof.hash.about")}</li>
    <li><strong>${t("log.proof.inclusion")}</strong> ${t("log.proof.inclusion.about", { count: steps, size })}</li>
    <li>
      <strong>${t("log.proof.signatures")}</strong> ${t("log.proof.signatures.about", { count: signers.length, all: servers })}
      ${signers.map((name) => html`<code>${name}</code>`)}
    </li>
    ${meaning ? html`<li><strong>${t("log.proof.meaning")}</strong> ${t("log.proof.meaning.about", { kind })}</li>` : nothing}
  </ul>
`;
