// @ts-check
// The editing of one draft: what is typed, the version that it was typed over, and saving it without undoing others' work.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { api } from "../../ui/api.mjs";
import { asWritten, button } from "../../ui/components.mjs";
import { has, moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { bodyOf, changes, draftOf } from "../contests/draft.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { mergeDrafts } from "./merge.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Refused } from "../../ui/api.mjs"
 * @import { Draft } from "../contests/draft.mjs"
 */

const ATTEMPTS = 5;
/** The fields whose saved value a conflict quotes. */
const TEXTS = ["title", "organised_by", "contact", "description", "text", "full_text", "statement", "link", "item"];

/** Until the organiser has said whom a changed name means, the draft is not saved. Throws Stopped. @param {Draft} draft */
export async function requireKnownPeople({ contests }) {
  const changed = contests.flatMap(({ candidates }) => candidates).filter(({ typedOver }) => typedOver);
  if (!changed.length) return;
  const { isInDoubt } = await import("../contests/people.mjs");
  const doubtful = changed.find(isInDoubt);
  if (doubtful) throw new Stopped(t("options.who.missing", { name: doubtful.name }));
}

export class Edit {
  /** What collides with the saved draft. Until that is decided, `base` stays the older one. @type {import("./merge.mjs").Conflict[]} */
  conflicts = [];

  /**
   * @param {Schemas["ElectionView"]} election
   * @param {Draft} [draft] As it is typed.
   * @param {Draft | null} [base] What that was typed over; null while nothing is unsaved.
   */
  constructor(election, draft = draftOf(election), base = null) {
    this.election = election;
    this.draft = draft;
    this.base = base;
    if (base) this.take(election);
  }

  /** Call it after each change of `draft`. */
  typed() {
    this.base ??= draftOf(this.election);
  }

  /**
   * Goes on from this state of the election, with what is typed.
   * @param {Schemas["ElectionView"]} election @param {import("./merge.mjs").Side} [preferred] Decides all conflicts.
   */
  take(election, preferred) {
    const saved = draftOf(election);
    const merged = this.base ? mergeDrafts(this.base, this.draft, saved, preferred) : { draft: saved, conflicts: [] };
    this.election = election;
    this.conflicts = preferred ? [] : merged.conflicts;
    if (this.conflicts.length) return;
    this.draft = merged.draft;
    this.base &&= draftOf(election); // A copy of its own: `draft` is changed in place.
  }

  /** Records what was typed. The fields stay as they are, but for what others have saved. Throws Stopped, Refused, NoAnswer. */
  async save() {
    const path = `/api/elections/${this.election.id}`;
    await requireKnownPeople(this.draft);
    for (let attempt = 1; ; attempt++) {
      try {
        if (!this.conflicts.length && (await this.#send(path))) return;
      } catch (error) {
        if (/** @type {Refused} */ (error).refusal !== "DraftChanged" || attempt >= ATTEMPTS) throw error;
      }
      this.take(await api.get(`/api/elections/${this.election.id}?consistency=linearizable`));
      if (this.conflicts.length) throw new Stopped(t("conflict.unsaved"));
      if (!Object.keys(this.#changes).length) return void (this.base = null);
    }
  }

  get #changes() {
    return changes(bodyOf(draftOf(this.election)), bodyOf(this.draft));
  }

  /** False if there is nothing to send. @param {string} path */
  async #send(path) {
    const [own, sent, { version }] = [this.#changes, JSON.stringify(this.draft), this.election];
    if (!Object.keys(own).length) return false;
    /** @type {Schemas["ElectionView"]} */
    const saved = await api.patch(path, { ...own, version });
    const isAll = sent === JSON.stringify(this.draft);
    if (saved.version === version + 1) {
      [this.election, this.base] = [saved, isAll ? null : draftOf(saved)];
    } else {
      this.base = isAll ? null : JSON.parse(sent); // Somebody else has saved right after this.
      this.take(saved);
    }
    return true;
  }

  /** The conflicts, and the choice between the two versions. @param {() => void} onDecided */
  view(onDecided) {
    if (!this.conflicts.length) return nothing;
    /** @param {import("./merge.mjs").Side} side */
    const choose = (side) => () => {
      this.take(this.election, side);
      onDecided();
    };
    return html`
      <section class="card under conflicts" aria-labelledby="conflicts">
        <h2 id="conflicts">${t("conflict.title")}</h2>
        <p>${t("conflict.text")}</p>
        <ul>${this.conflicts.map((conflict) => html`<li><strong>${label(conflict)}</strong>${savedValue(conflict)}</li>`)}</ul>
        <div class="actions">${button(t("conflict.mine"), { onClick: choose("mine") })}${button(t("conflict.theirs"), { onClick: choose("theirs") })}</div>
      </section>
    `;
  }
}

/** @param {import("./merge.mjs").Conflict} conflict */
function label({ field, name }) {
  if (name) return asWritten(name);
  return t([`about.${field}`, `dates.${field}`, `stage.${field}`].find(has) ?? "conflict.setting");
}

/** As far as it can be put into a line. @param {import("./merge.mjs").Conflict} conflict */
function savedValue({ field, theirs }) {
  const { method } = /** @type {{method?: string}} */ (theirs ?? {});
  if (method)
    return html`<p>${t("conflict.contest", { method: t(traitsOf(method).isMotion ? "kind.motion" : `way.${method}.name`) })}</p>`;
  /** @param {any} value @returns {string} */
  const words = (value) => (typeof value === "string" ? value : (value?.name ?? value?.text ?? ""));
  const isTime = field.endsWith("_at") && theirs;
  const text = isTime ? moment(theirs) : TEXTS.includes(field) && words(theirs);
  if (text) return html`<p class="statement">${t("conflict.saved")} ${asWritten(text)}</p>`;
  return html`<p>${t(theirs === undefined && field === "item" ? "conflict.removed" : "conflict.other")}</p>`;
}
