// What a trustee does in a meeting: one file of keys, and for each vote a tap to give it a key and a tap to release that.

import { bestStore } from "../../../../lib/client/store.mjs";
import { KeyFileError } from "../../../../lib/cryptography/keyfile.mjs";
import { api, shortForm } from "../../../../ui/api.mjs";
import { annulment } from "../../../../ui/corrections.mjs";
import { t } from "../../../../ui/i18n.mjs";
import { follow } from "../../../../ui/live.mjs";
import { openLog } from "../../../../ui/open-log.mjs";
import { enrolKey, fingerprint, isAnnulledIn, releaseKey, wholeBoard } from "../../trustee.mjs";
import { Office, STORE } from "./office.mjs";
import { Ring } from "./ring.mjs";

/** Keys in the file beyond the agenda, for motions from the floor and second rounds. */
const SPARE = 8;
const AGAIN_MS = 400;
/** The nodes attest a board a moment after it is published. Only so many failed checks later is one worth telling. */
const PATIENCE = 15;

export const ownLine = (vote) => vote.trustees.find(({ user }) => user !== null);

/** Its `election` is the meeting's list. */
export class Sitting extends Office {
  meeting = null;
  /** @type {Ring | null} Once the passphrase has opened it. */
  ring = null;
  /** The text of the file, if this browser has a copy. Then only the passphrase is needed. */
  kept = "";
  isLive = true;
  /** What a release would stand for, by vote. @type {Map<string, import("../../trustee.mjs").Board>} */
  boards = new Map();
  /** Why a vote's key must not be released. */
  doubt = "";
  #store;
  #reading = Promise.resolve();
  #failures = 0;
  #again;

  get #name() {
    return `keys of ${api.user.id} in ${this.id}`;
  }

  async load() {
    this.#store ??= await bestStore(STORE);
    await this.#read();
    if (!this.own) throw new Error("stranger");
    this.kept = (await this.#store.load(this.#name))?.text ?? "";
    this.isMade ||= Boolean(this.kept) || this.votes("enrolled").length > 0;
    const hear = (name) => ["agenda", "vote", "meeting"].includes(name) && this.#look();
    this.end ??= follow(this.id, hear, (isLive, refusal) => {
      [this.isLive, this.problem] = [isLive, refusal ? this.explain(refusal) : this.problem];
      this.page.update();
    });
  }

  async #read() {
    this.meeting = await shortForm(`/api/meetings/${this.id}`, "votes=brief");
    this.election = this.meeting.list;
    this.own = ownLine(this.election) ?? this.own;
  }

  /** The votes that are not over, and in which this trustee is "invited" or "enrolled". */
  votes(status) {
    const isOver = (vote) => ["tallied", "cancelled"].includes(vote.status) || annulment(vote);
    return this.meeting.votes.filter((vote) => !isOver(vote) && ownLine(vote)?.status === status);
  }

  keyOf(vote) {
    return this.ring?.find(ownLine(vote).fingerprint);
  }

  /** Reads the meeting, and checks unasked what waits for a release. One after the other, and again if it fails. */
  #look() {
    this.#reading = this.#reading.then(async () => {
      try {
        await this.#read();
        for (const vote of this.votes("enrolled")) await this.#check(vote);
        [this.#failures, this.doubt] = [0, ""];
      } catch (error) {
        if (++this.#failures > PATIENCE) this.doubt = this.explain(error).text;
        clearTimeout(this.#again);
        this.#again = setTimeout(() => this.#look(), this.doubt ? PATIENCE * AGAIN_MS : AGAIN_MS);
      }
      this.page.update();
    });
    return this.#reading;
  }

  async #check(vote) {
    if (vote.status !== "published" || vote.count_waits_for || this.boards.has(vote.id) || !this.keyOf(vote)) return;
    const log = await openLog(api.nodes, this.#store, api);
    this.boards.set(vote.id, await wholeBoard(log, vote, this.keyOf(vote), api));
  }

  async saveKey() {
    const ring = new Ring(this.#store, this.#name, this.passphrase);
    await this.#grow(ring);
    [this.made] = ring.fingerprints;
  }

  /** @param {Ring} ring */
  async #grow(ring) {
    await ring.grow(this.votes("invited").length + SPARE);
    this.save(ring.text);
  }

  /** Opens the file, or what this browser keeps: only keys that were read back are used. */
  test() {
    return this.try(async () => {
      const kept = (await this.#store.load(this.#name))?.text;
      if (!kept && !this.file) throw Object.assign(new Error(), { reason: "nofile" });
      const ring = new Ring(this.#store, this.#name, this.passphrase);
      if (kept) await ring.read(kept);
      if (this.file && !this.#mayBeOwn(await ring.read(await this.file.text()))) throw new KeyFileError("another");
      await ring.keep();
      this.made = null;
      [this.ring, this.passphrase, this.file, this.kept] = [ring, "", null, ring.text];
      await this.#look();
    });
  }

  /** Tells whether a file with these keys may be this trustee's. @param {string[]} fingerprints */
  #mayBeOwn(fingerprints) {
    const lines = this.meeting.votes.flatMap(({ trustees }) => trustees);
    const holders = lines.filter((line) => fingerprints.includes(line.fingerprint));
    if (holders.length) return holders.some(({ user }) => user !== null);
    return !this.made || fingerprints.includes(this.made);
  }

  /** A key for each vote that has none. When the file's keys are used up, it is saved again with more. */
  enrol() {
    this.said = "";
    return this.try(async () => {
      const used = new Set(this.meeting.votes.map((vote) => ownLine(vote)?.fingerprint));
      for (const vote of this.votes("invited")) while (!(await this.#enrol(vote, used)));
      await this.#look();
    });
  }

  /** False if it needs another try. */
  async #enrol(vote, used) {
    const key = await this.ring.giveTo(vote.id, used);
    if (!key) {
      await this.#grow(this.ring);
      await this.ring.keep();
      this.said = t("trustee.meeting.grown");
      return false;
    }
    try {
      await enrolKey(api, vote.id, ownLine(vote).name, key);
    } catch (error) {
      // A key of the file was used on another device. But a node that says so of every key is not believed for ever.
      if (error.refusal === "KeyReused" && used.size < 10 * (this.meeting.votes.length + SPARE))
        return !used.add(fingerprint(key));
      if (!["NotADraft", "AlreadyEnrolled"].includes(error.refusal)) throw error;
    }
    return true;
  }

  releaseFor(vote) {
    return this.try(async () => {
      const board = this.boards.get(vote.id);
      if (await isAnnulledIn(await openLog(api.nodes, this.#store, api), board)) this.said = t("trustee.annulled");
      else await releaseKey(api, board, this.keyOf(vote));
      await this.#look();
    });
  }

  /** The votes whose keys cannot be opened here. */
  get missing() {
    return this.votes("enrolled").filter((vote) => !this.keyOf(vote) && !ownLine(vote).lost);
  }

  /** Votes that are not opened get new keys. */
  lose() {
    return this.try(async () => {
      for (const { id } of this.missing) await api.post(`/api/elections/${id}/trustee-key/lost`, {});
      if (!this.ring) {
        await this.#store.save(this.#name, { ...(await this.#store.load(this.#name)), text: undefined });
        [this.isMade, this.kept, this.file] = [false, "", null];
      }
      await this.#look();
    });
  }
}
