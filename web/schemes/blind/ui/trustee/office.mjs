// What a trustee does on this page: the key in a file of their own, enrolled, tested, released.

import { bestStore } from "../../../../lib/client/store.mjs";
import { readKeyFile, SHORTEST_PASSPHRASE, writeKeyFile } from "../../../../lib/cryptography/keyfile.mjs";
import { newKey } from "../../../../lib/cryptography/keys.mjs";
import { api, isFailedCheck } from "../../../../ui/api.mjs";
import { saveFile } from "../../../../ui/files.mjs";
import { t } from "../../../../ui/i18n.mjs";
import { openLog } from "../../../../ui/open-log.mjs";
import { Work } from "../../../../ui/work.mjs";
import { enrolKey, fingerprint, releaseKey, wholeBoard } from "../../trustee.mjs";

export const KEY_BITS = 3072;
/** The booth's: whoever was shown one log, on whatever page, is held to it. */
export const STORE = "ballots";

export class Office extends Work {
  election = null;
  /** The trustee's own line in the election. */
  own = null;
  passphrase = "";
  again = "";
  /** @type {File | null} */
  file = null;
  /** Whether a key was saved on this page, and waits to be tested. */
  isMade = false;
  /** The fingerprint of a key in the file that this page saved. The first test takes no other file. @type {string | null} */
  made = null;
  said = "";
  /** What a release would stand for: { board, key }. */
  found = null;
  /** @type {(() => void) | null} */
  end = null;

  constructor(page, id) {
    super(page);
    this.id = id;
  }

  /** Throws Error("stranger") for who is no trustee of it, Refused, NoAnswer. */
  async load() {
    const look = () => api.get(`/api/elections/${this.id}`);
    this.#take(await look());
    if (!this.own) throw new Error("stranger");
    this.end ??= this.watch(look, (election) => this.#take(election)); // The page says when the key is wanted.
  }

  #take(election) {
    this.election = election;
    this.own = election.trustees.find(({ user }) => user !== null) ?? this.own;
    if (["tallied", "cancelled"].includes(election.status)) this.end?.();
  }

  /** Which step is to be done now, from 0; 3 when all are. */
  get step() {
    if (this.own.status === "released") return 3;
    if (this.own.status === "enrolled") return 2;
    return this.isMade ? 1 : 0;
  }

  /** After the close, once all votes are published. */
  get isWanted() {
    return ["published", "tallied"].includes(this.election.status) && !this.election.count_waits_for;
  }

  make() {
    if (this.passphrase.length < SHORTEST_PASSPHRASE) return this.refuse("passphrase", t("trustee.short"));
    if (this.passphrase !== this.again) return this.refuse("again", t("trustee.differ"));
    return this.#do(async () => {
      await this.saveKey();
      this.isMade = true;
      this.passphrase = this.again = "";
    });
  }

  async saveKey() {
    const key = await newKey(KEY_BITS);
    this.save(await writeKeyFile(key, this.passphrase));
    this.made = fingerprint(key);
  }

  save(text) {
    saveFile(`${t("trustee.filename")} ${this.election.title}.pem`, text, "application/x-pem-file");
  }

  /** Opens the saved file: only a key that was read back is enrolled. */
  test() {
    return this.#do(async () => {
      const key = await this.#open();
      const isExpected = !this.made || this.made === fingerprint(key);
      if (this.own.status === "invited" && isExpected) await enrolKey(api, this.id, this.own.name, key);
      await this.load();
      const isIt = this.own.fingerprint === fingerprint(key);
      if (isIt) this.said = t("trustee.works");
      else this.problem = { field: "file", text: t("trustee.another") };
    });
  }

  /** Looks whether the log has the election with this key, its close and the whole board: `found`, or a problem. */
  check() {
    return this.#do(async () => {
      const key = await this.#open();
      const log = await openLog(api.nodes, await bestStore(STORE), api);
      this.found = { key, board: await wholeBoard(log, this.election, key, api) };
    });
  }

  release() {
    return this.#do(async () => {
      await releaseKey(api, this.found.board, this.found.key);
      this.found = null;
      await this.load();
    });
  }

  /** In a draft the steps begin again. */
  lose() {
    return this.#do(async () => {
      this.#take(await api.post(`/api/elections/${this.id}/trustee-key/lost`, {}));
      [this.isMade, this.file] = [false, null];
    });
  }

  async #open() {
    if (!this.file) throw Object.assign(new Error(), { reason: "nofile" });
    const key = await readKeyFile(await this.file.text(), this.passphrase);
    this.passphrase = "";
    return key;
  }

  #do(work) {
    this.said = "";
    return this.try(work);
  }

  explain(error) {
    const { reason, message } = error;
    if (reason === "another") return { field: "file", text: t("trustee.another") };
    if (reason) return { field: reason === "passphrase" ? reason : "file", text: t(`trustee.file.${reason}`) };
    return isFailedCheck(error)
      ? { field: "", text: t("trustee.untrusted", { detail: message }) }
      : super.explain(error);
  }
}
