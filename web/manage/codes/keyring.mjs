// The code file while the console has it open. It is in this page's memory alone, and ends with the page.

import { hex } from "../../lib/format/bytes.mjs";
import { api, Refused } from "../../ui/api.mjs";
import { saveFile } from "../../ui/files.mjs";
import { t } from "../../ui/i18n.mjs";
import { Component } from "../parts/component.mjs";
import { membersOf } from "../parts/names.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { loadCodeTools } from "./loading.mjs";

/** @typedef {import("../../lib/client/code-file.mjs").CodeFile} CodeFile */

export class Keyring extends Component {
  /** The members of the list that was sent last: only it has their postal addresses. */
  listed = [];
  /** The voters who were added on this page after the opening, and so have no letter yet. */
  late = new Set();
  /** The name under which the file was last saved on this page; "" if it was not. */
  savedAs = "";
  /** @type {{file: CodeFile, passphrase: string, key: import("../../lib/cryptography/signing.mjs").SigningKey} | null} */
  #open = null;
  /** The ids of voters whom the open file lacked when a roll was read. @type {Set<string>} */
  #unknown = new Set();

  /** That of the election at hand, if it is open. A copy and a second round have the key of the first, and so its file. */
  get file() {
    return this.#open && hex(this.#open.key.public) === this.desk.election?.organiser_key ? this.#open.file : null;
  }

  /** Asks for the file unless it is open. Throws Stopped. @returns {Promise<CodeFile>} */
  async need() {
    const { way = this.desk.election.way } = await this.#opened();
    // Else a server could have letters printed for a weaker way, or be sent the names.
    if (way !== this.desk.election.way) throw new Stopped(t("codes.doubt.way", { way: t(`codes.way.${way}`) }));
    return this.file;
  }

  /** How voters sign in: for the file, if there is one, and for the nodes. Throws Stopped, Refused, NoAnswer. */
  async chooseWay(way) {
    const { desk } = this;
    await loadCodeTools(); // Now, while a reload would not lose a list that was picked.
    const before = desk.election.organiser_key ? await this.#opened() : null;
    if (before) await this.replace({ ...before, way });
    try {
      desk.take(await api.patch(desk.path, { way }));
    } catch (error) {
      if (before && error instanceof Refused) await this.replace(before); // The newest copy must have the way that holds.
      throw error;
    }
  }

  /** Notes which of these lines of a roll the open file lacks. @param {{id: string}[]} voters */
  compare(voters) {
    const { file } = this;
    if (file) for (const { id } of voters) if (!membersOf(file).has(id)) this.#unknown.add(id);
  }

  /** So many voters were added with another copy of the file, at least. */
  get missing() {
    return this.file ? this.#unknown.size : 0;
  }

  async #opened() {
    return this.file ?? this.openAnother();
  }

  /** Asks for a copy, also if one is open. Throws Stopped. @returns {Promise<CodeFile>} */
  async openAnother() {
    this.#open = await (await loadCodeTools()).askForFile(this.desk, this.desk.election.organiser_key);
    this.#unknown.clear();
    this.savedAs = "";
    return this.file;
  }

  /** Takes over the file that another desk has open. @param {Keyring} other */
  adopt(other) {
    this.#open = other.#open;
    this.#unknown.clear();
    this.savedAs = other.savedAs;
  }

  /** The organiser's key. Throws Stopped. */
  async key() {
    await this.need();
    return this.#open.key;
  }

  /**
   * Has `work` change a copy of the file, and saves that before any node hears of the change. Where the election has no
   * file yet, it is made. Throws Stopped, Refused, NoAnswer.
   * @template T
   * @param {(file: CodeFile) => Promise<T> | T} work
   * @returns {Promise<T>}
   */
  async change(work) {
    const { id, way, organiser_key: key } = this.desk.election;
    const { newCodeFile } = await loadCodeTools();
    const before = key ? await this.need() : { ...newCodeFile(id), way };
    const file = structuredClone(before);
    const done = await work(file);
    if (JSON.stringify(file.members) === JSON.stringify(before.members)) return done;
    await (key ? this.replace(file) : this.#make(file));
    return done;
  }

  /** Saves it in the place of the open file, also to undo a change that the nodes refused. @param {CodeFile} file */
  async replace(file) {
    await this.#save(file, this.#open.passphrase);
    this.#open.file = file;
  }

  /** Another copy of it, as it is now. */
  async save() {
    await this.#save(await this.need(), this.#open.passphrase);
  }

  /** The election gets the key only of a file that was read back. */
  async #make(file) {
    const { desk } = this;
    const { askAboutNewFile, askForFile, organiserKey } = await loadCodeTools();
    const key = hex((await organiserKey(file.seed)).public);
    const { passphrase, phone } = await askAboutNewFile(desk);
    const save = () => this.#save({ ...file, phone }, passphrase);
    await save();
    this.#open = await askForFile(desk, key, { passphrase, save });
    this.#unknown.clear();
    desk.take(await api.patch(desk.path, { organiser_key: key }));
  }

  /** The time in its name tells the newest of several apart. */
  async #save(file, passphrase) {
    const { writeCodeFile } = await loadCodeTools();
    const time = new Date().toLocaleString("sv").replaceAll(":", ".");
    this.savedAs = `${t("codes.filename")} ${this.desk.election.title} ${time}.json`;
    saveFile(this.savedAs, await writeCodeFile(file, passphrase));
  }
}
