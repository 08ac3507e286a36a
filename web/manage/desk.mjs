// @ts-check
// What all screens of the console share: the election at hand, one piece of work at a time, and what went wrong.

import { api, isSignedOut, shortForm } from "../ui/api.mjs";
import { progress } from "../ui/components.mjs";
import { html, nothing, replaceHash } from "../ui/page.mjs";
import { Work } from "../ui/work.mjs";
import { Keyring } from "./codes/keyring.mjs";
import { loadCodeTools, usesCodes } from "./codes/loading.mjs";
import { blank, bodyOf, draftOf } from "./contests/draft.mjs";
import { createElection, newRequest } from "./draft/creating.mjs";
import { Edit, requireKnownPeople } from "./draft/edit.mjs";
import { inAWeek } from "./parts/clock.mjs";
import { forget, forgetList, keep, kept, moveNewList } from "./parts/keep.mjs";
import { Stopped } from "./parts/prompt.mjs";
import { address, CORRECTION, CORRECTION_SCREENS, NEW } from "./parts/route.mjs";
import { TrusteeKeys } from "./parts/trustee-keys.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Request } from "./draft/creating.mjs"
 * @import { Draft } from "./contests/draft.mjs"
 * @typedef {Schemas["ElectionView"] & {basis?: string, converted?: boolean}} Election While a vote is being corrected,
 *   it also has the fields of GET …/reissue.
 * @typedef {Draft & {request: Request, isSignedIn?: boolean}} NewDraft
 */

const BASE = "base:";
const QUIET_MS = 10_000;

/** Where this browser keeps what is typed about it. @param {Election} election */
const keyOf = ({ id, basis }) => (basis ? `${CORRECTION}:${id}` : id);

/** @param {Election} election */
const canBeCorrected = ({ eid, status, meeting, seat, replaced_by: replacement }) =>
  Boolean(eid) &&
  !meeting &&
  !replacement &&
  seat !== "observer" &&
  ["scheduled", "open", "cancelled"].includes(status);

export class Desk extends Work {
  /** @type {Edit | null} */
  #edit = null;
  /** The meeting, if the election is the list of one. @type {Schemas["MeetingView"] | null} */
  meeting = null;
  codes = new Keyring(this);
  /** While it is, nothing is saved quietly, because saving takes over changes of others that the organiser has not read. */
  isReviewing = false;
  /** What the work at hand waits for. @type {{view: () => unknown, decline: () => void} | null} */
  prompt = null;
  /** The form that was last opened above the screen. @type {import("./parts/dialog.mjs").Dialog | null} */
  dialog = null;
  /** @type {{label: string, value?: number} | null} */
  #doing = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** The id of the election that was asked for last. A late answer about another one is dropped. */
  #wanted = "";
  /** @type {Promise<unknown>} */
  #saving = Promise.resolve();

  /**
   * @param {{update: () => void, turn: () => void, help: object}} page
   * @param {() => void} onSignedOut
   */
  constructor(page, onSignedOut) {
    super(page);
    this.onSignedOut = onSignedOut;
    this.trusteeKeys = new TrusteeKeys(this);
  }

  /**
   * Null on the list, like `draft`. Their types leave that out, because all other screens have both. A new one has no
   * id yet.
   * @returns {Election}
   */
  get election() {
    return /** @type {Election} */ (this.#edit?.election ?? null);
  }

  /** What is typed about it, kept in this browser until it is saved: see `contests/draft.mjs`. */
  get draft() {
    return /** @type {Draft} */ (this.#edit?.draft ?? null);
  }

  /** @returns {`/api/elections/${string}`} */
  get path() {
    return `/api/elections/${this.election.id}`;
  }

  /** @returns {`/api/meetings/${string}`} */
  get meetingPath() {
    return `/api/meetings/${this.election.id}`;
  }

  /** Whether the draft is a correction of the election. That stays in this browser until it is sent. */
  get isCorrecting() {
    return Boolean(this.election?.basis);
  }

  /** Whether the nodes have the draft. */
  get isStored() {
    return this.election.id !== NEW && !this.isCorrecting;
  }

  get hasConflicts() {
    return Boolean(this.#edit?.conflicts.length);
  }

  /** An observer sees all, and is offered no change. */
  get isObserver() {
    return this.election?.seat === "observer";
  }

  /** With the way "code" the nodes have no address, and so mail no voter. */
  get mails() {
    return this.election.way !== "code";
  }

  /**
   * Says what is being done until `work` is. That may `tell` how far it is, from 0 to 1.
   * @template T
   * @param {string} label @param {(tell: (share: number) => void) => Promise<T>} work
   */
  async showing(label, work) {
    const show = this.updating((doing) => (this.#doing = doing));
    show({ label });
    return work((value) => show({ label, value })).finally(() => show(null));
  }

  /** A listener that makes this change, and then draws the page. @param {(value: any) => unknown} change */
  updating(change) {
    return (/** @type {any} */ value = undefined) => {
      change(value);
      this.page.update();
    };
  }

  /** As `try`, and after a conflict the newer state is shown. @param {() => Promise<unknown>} work @param {() => unknown} reread */
  tryOrReread(work, reread = () => this.reload()) {
    const refused = async (/** @type {{refusal?: string}} */ error) => {
      if (error.refusal?.endsWith("Changed")) await reread();
      throw error;
    };
    return this.try(() => work().catch(refused));
  }

  /** Draws what went wrong, either in the open dialog or on the screen. */
  problems({ isInDialog = false } = {}) {
    return this.dialog?.isOpen && !isInDialog ? nothing : super.problems();
  }

  /** Below every screen. */
  meanwhile() {
    const decided = async () => (await this.try(() => this.save())) && this.isCorrecting && this.redirect("summary");
    return html`${this.#edit?.view(decided) ?? nothing}${this.#doing ? html`<div class="doing">${progress(this.#doing)}</div>` : nothing}${this.prompt?.view() ?? nothing}`;
  }

  /** Throws Refused, NoAnswer. @param {string} id */
  async open(id, isToCorrect = false) {
    this.problem = null;
    this.#wanted = id;
    if (!id || id === NEW) this.meeting = null;
    if (!id) {
      this.#edit = null;
    } else if (id === NEW) {
      /** @type {Partial<Election>} */
      const election = { id: NEW, status: "draft", way: "mail", trustees: [], roll_size: 0, questions: [] };
      const typed = this.election?.id === NEW ? this.draft : kept(NEW);
      this.#edit = new Edit(/** @type {Election} */ (election), { request: newRequest(), ...blank(), ...typed });
      // Whoever came by the link in her mail began to type before she was signed in.
      if (api.user && !(/** @type {NewDraft} */ (this.draft).isSignedIn))
        Object.assign(this.draft, { contact: this.draft.contact || api.user.email, isSignedIn: true });
      // The summary has no dates before the first save, which refuses a past one.
      if (Date.parse(this.draft.closes_at ?? "") <= Date.now()) this.draft.closes_at = inAWeek();
    } else {
      await this.#read(id, isToCorrect);
    }
  }

  /** The election as a node answered it. What is typed stays. @param {Election} election */
  take(election) {
    const key = keyOf(election);
    this.#wanted = election.id;
    if (election.status !== "draft" && !election.basis) this.#edit = new Edit(election);
    else if (this.#edit && key === keyOf(this.election)) this.#edit.take(election);
    else {
      const stored = (/** @type {string} */ name) => ({ ...draftOf(election), ...kept(name) });
      this.#edit = new Edit(election, stored(key), kept(key) && stored(BASE + key));
    }
    if (this.#edit.base) this.#keep();
  }

  reload() {
    return this.#read(this.election.id, this.isCorrecting);
  }

  /** @param {string} id @param {boolean} isToCorrect */
  async #read(id, isToCorrect) {
    /** @type {Election} */
    const election = await api.get(`/api/elections/${id}`);
    if (isToCorrect && canBeCorrected(election)) {
      Object.assign(election, await api.get(`/api/elections/${id}/reissue`));
      election.contact = election.current_contact ?? election.contact;
    }
    const meeting = election.meeting === id ? await shortForm(`/api/meetings/${id}`, "votes=brief") : null;
    if (usesCodes(election)) await loadCodeTools(); // So that no later step waits for it, or fails without it.
    if (id !== this.#wanted) return;
    this.meeting = meeting;
    this.take(election);
  }

  /** What was typed, into this browser at once. @param {Partial<Draft>} change */
  type(change) {
    Object.assign(this.draft, change);
    this.typed();
  }

  typed() {
    if (this.election.id !== NEW) this.#edit?.typed();
    this.#keep();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.saveQuietly(), QUIET_MS);
    this.page.update();
  }

  /** With what it was typed over, so that it never undoes later work on another computer. */
  #keep({ election, draft, base } = /** @type {Edit} */ (this.#edit)) {
    const key = keyOf(election);
    if (!base && key !== NEW) return this.#forget(key);
    keep(key, draft);
    if (base) keep(BASE + key, base);
  }

  /** @param {string} id */
  #forget(id) {
    forget(id);
    forget(BASE + id);
  }

  /** Drops what was typed and is not saved. */
  discard() {
    if (this.#edit) this.#edit.base = null;
    this.#forget(keyOf(this.election));
    forgetList(this.election.id);
  }

  /** Goes back to the saved draft. @param {Election} [saved] A node's answer to a change that has just been sent. */
  async revert(saved) {
    clearTimeout(this.#timer);
    await this.#saving;
    this.#edit = new Edit(saved ?? this.election);
    this.#forget(keyOf(this.election));
  }

  /** The ballot that the draft makes, and what its rules will do. Throws Refused, NoAnswer. @returns {Promise<Schemas["Review"]>} */
  review() {
    const { contests, one_office, language } = bodyOf(this.draft);
    if (this.election.id === NEW) return api.post("/api/review", { contests, one_office, language });
    return api.post(`${this.path}/review`, this.isCorrecting ? { contests, one_office } : {});
  }

  /** Records the draft: a new election is made, an older one amended. Returns it. Throws Stopped, Refused, NoAnswer. */
  async save() {
    clearTimeout(this.#timer);
    await this.#saving;
    const edit = /** @type {Edit} */ (this.#edit);
    if (edit.election.id === NEW) return this.#create(edit);
    if (this.isCorrecting) this.#keep(edit);
    else await this.#amend(edit);
    edit.take(edit.election);
    return edit.election;
  }

  /** @param {Edit} edit */
  async #create(edit) {
    await requireKnownPeople(edit.draft);
    const saved = await createElection(/** @type {NewDraft} */ (edit.draft), () => this.#keep(edit));
    this.#forget(NEW);
    moveNewList(saved.id);
    if (this.#wanted === NEW) this.take(saved);
    return saved;
  }

  /** @param {Edit} edit */
  #amend(edit) {
    return edit.save().finally(() => this.#keep(edit));
  }

  /** In a pause, and when the tab is left. The fields stay as they are, and so does what cannot be saved yet. */
  saveQuietly() {
    const work = async () => {
      if (this.isUnsaved && !this.busy && !this.isReviewing)
        await this.#amend(/** @type {Edit} */ (this.#edit)).finally(() => this.page.update());
    };
    this.#saving = this.#saving.then(work).catch((error) => {
      if (error.refusal !== "NotADraft") return;
      this.report(error); // No later attempt can save it.
      this.page.update();
    });
  }

  /** Whether something was typed that no node has. */
  get isUnsaved() {
    return Boolean(this.#edit?.base) && !this.isCorrecting;
  }

  /** Saves what was typed when its screen is left by another way than its button. What cannot be saved yet stays. */
  async settle() {
    if (this.isUnsaved) await this.save().catch(() => {});
  }

  /** @param {string} screen */
  addressOf(screen) {
    const isOfCorrection = this.isCorrecting && CORRECTION_SCREENS.includes(screen);
    return address(this.election.id, isOfCorrection ? `${CORRECTION}/${screen}` : screen);
  }

  /** @param {string} screen */
  go(screen) {
    location.hash = this.addressOf(screen);
  }

  /** As `go`, but the browser's Back does not lead to the screen that is left. @param {string} screen */
  redirect(screen) {
    replaceHash(this.addressOf(screen));
    dispatchEvent(new HashChangeEvent("hashchange"));
  }

  /** @param {unknown} error */
  explain(error) {
    if (isSignedOut(error)) this.onSignedOut();
    return error instanceof Stopped ? { field: error.field, text: error.message } : super.explain(error);
  }

  /** For a failure outside `try`. The next drawing shows it. @param {unknown} error */
  report = (error) => (this.problem = this.explain(error));
}
