// @ts-check
// A trustee's key file on this page. The browser keeps a copy under the same passphrase, so that a reload needs no file.

import { KeyFileError, SHORTEST_PASSPHRASE } from "../../../../lib/cryptography/keyfile.mjs";
import { base64url, equal } from "../../../../lib/format/bytes.mjs";
import { api } from "../../../../ui/api.mjs";
import { saveFile } from "../../../../ui/files.mjs";
import { t } from "../../../../ui/i18n.mjs";
import { Work } from "../../../../ui/work.mjs";
import { readTrusteeFile, writeTrusteeFile } from "../../key-file.mjs";
import { bytesOf, enrol, hasEnrolled } from "../../trustee/key-making.mjs";
import { recordsOf } from "../../trustee/records.mjs";
import { newSeed, TrusteeKey } from "../../trustee-key.mjs";

export class KeyFile extends Work {
  passphrase = "";
  again = "";
  /** @type {File | null} */
  file = null;
  /** Whether a file was saved, and waits to be tested. */
  isMade = false;
  /** The seed in that file. The first test takes no other. @type {Uint8Array | null} */
  made = null;
  /** @type {{text: string, publicKeys: Uint8Array} | undefined} The copy in this browser. */
  kept;
  /** @type {TrusteeKey | null} Once the passphrase has opened it. */
  key = null;
  /** @type {string[]} The fingerprints that this page gave the trustee to compare. A meeting may need several. */
  compared = [];
  #session;

  /** @param {import("./session.mjs").Session} session */
  constructor(session) {
    super(session.page);
    this.#session = session;
  }

  get #records() {
    return recordsOf(api.user?.id, this.#session.progress.scope);
  }

  async load() {
    this.kept = await this.#session.store.load(this.#records.key);
    this.compared = (await this.#session.store.load(this.#records.fingerprints)) ?? [];
  }

  /** Whether the trustee was given another fingerprint to compare than this one. @param {{text: string}} fingerprint */
  differsFrom({ text }) {
    return this.compared.length > 0 && !this.compared.includes(text);
  }

  /** @param {{text: string}} fingerprint */
  async noteCompared({ text }) {
    this.compared = [...this.compared, text];
    await this.#session.store.save(this.#records.fingerprints, this.compared);
  }

  make() {
    if (this.passphrase.length < SHORTEST_PASSPHRASE) return this.refuse("passphrase", t("trustee.short"));
    if (this.passphrase !== this.again) return this.refuse("again", t("trustee.differ"));
    return this.try(async () => {
      const { progress } = this.#session;
      const seed = newSeed();
      this.#save(await writeTrusteeFile({ scope: bytesOf(progress.scope), seed }, this.passphrase));
      this.made = seed;
      [this.isMade, this.passphrase, this.again] = [true, "", ""];
    });
  }

  /** @param {string} text */
  #save(text) {
    saveFile(`${t("trustee.filename")} ${this.#session.election.title}.json`, text, "application/json");
  }

  /** The function that saves this browser's copy as a file, if that is the enrolled key. */
  get saveAgain() {
    const { kept } = this;
    return kept && hasEnrolled(this.#session.own, kept.publicKeys) ? () => this.#save(kept.text) : undefined;
  }

  /** Opens the chosen file, or else the copy. Only a key that was read back from its file is enrolled. */
  open() {
    return this.try(async () => {
      const { id, progress, own, store } = this.#session;
      const text = (await this.file?.text()) ?? (own.enrolment ? this.kept?.text : undefined);
      if (text === undefined) throw new KeyFileError("nofile");
      const content = await readTrusteeFile(text, this.passphrase);
      const key = await TrusteeKey.derive(content);
      const isOwn = own.enrolment ? hasEnrolled(own, key.publicKeys) : !this.made || equal(this.made, content.seed);
      if (!isOwn || base64url(content.scope) !== progress.scope) throw new KeyFileError("another");
      if (!own.enrolment) await enrol(api, id, own.name, key);
      this.kept = { text, publicKeys: key.publicKeys };
      await store.save(this.#records.key, this.kept);
      [this.key, this.passphrase, this.file] = [key, "", null];
      await this.#session.refresh();
    });
  }

  /** Removes the key from this page and from this browser. */
  async forget() {
    [this.key, this.kept, this.isMade, this.file] = [null, undefined, false, null];
    this.made = null;
    this.compared = [];
    for (const name of Object.values(this.#records)) await this.#session.store.remove(name);
  }

  /** @param {any} error */
  explain(error) {
    const { reason } = error;
    if (reason === "another") return { field: "file", text: t("trustee.another") };
    if (reason) return { field: reason === "passphrase" ? reason : "file", text: t(`trustee.file.${reason}`) };
    return super.explain(error);
  }
}
