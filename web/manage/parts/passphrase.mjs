// @ts-check
// The fields for a file under a passphrase, which may be a code file or a key. What is typed stays in memory alone.

import { SHORTEST_PASSPHRASE } from "../../lib/cryptography/keyfile.mjs";
import { field } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Stopped } from "./prompt.mjs";

/** @import { Work } from "../../ui/work.mjs" */

/** @param {Work} work @param {Record<string, any>} typed @param {string} name @param {string} autocomplete */
function secretField(work, typed, name, autocomplete, hint = "") {
  const [label, value, error] = [t(`codes.${name}`), typed[name], work.errorAt(name)];
  const onInput = (/** @type {string} */ text) => (typed[name] = text);
  return field({ name, label, hint, type: "password", autocomplete, value, error, onInput });
}

export class NewPassphrase {
  passphrase = "";
  again = "";

  /** @param {Work} work */
  view(work) {
    const hint = t("codes.passphrase.hint", { count: SHORTEST_PASSPHRASE });
    return [
      secretField(work, this, "passphrase", "new-password", hint),
      secretField(work, this, "again", "new-password"),
    ];
  }

  /** Throws Stopped. */
  read() {
    if ([...this.passphrase].length < SHORTEST_PASSPHRASE) throw new Stopped(t("codes.passphrase.short"), "passphrase");
    if (this.passphrase !== this.again) throw new Stopped(t("codes.again.differs"), "again");
    return this.passphrase;
  }
}

export class LockedFile {
  /** The text of a copy in this browser. With one, no file is asked for. */
  kept = "";
  /** @type {File | undefined} */
  #picked;

  /**
   * @param {string} id Of the file's field. @param {string} message Its label. Its errors are below that key.
   * @param {string} [known] The passphrase, if it need not be asked for.
   */
  constructor(id, message, known = "") {
    this.passphrase = known;
    this.asksPassphrase = !known;
    this.id = id;
    this.message = message;
  }

  /** @param {Work} work */
  view(work) {
    const error = work.errorAt(this.id);
    const pick = (/** @type {{target: HTMLInputElement}} */ { target }) => (this.#picked = target.files?.[0]);
    const file = html`<div class="field"><label for=${this.id}>${t(this.message)}</label>
      <input class="input" type="file" id=${this.id} aria-describedby=${error ? "file-error" : nothing} @change=${pick} />
      ${error ? html`<p class="error" id="file-error">${error}</p>` : nothing}</div>`;
    return html`${this.kept ? nothing : file} ${this.asksPassphrase ? secretField(work, this, "passphrase", "current-password") : nothing}`;
  }

  /**
   * Throws Stopped if `read` fails with a `reason`.
   * @template T @param {(text: string, passphrase: string) => Promise<T>} read
   */
  async open(read) {
    const text = this.kept || (await this.#picked?.text());
    if (text === undefined) throw new Stopped(t("codes.file.none"), this.id);
    return read(text, this.passphrase).catch((error) => {
      if (error.reason === "passphrase" && !this.asksPassphrase)
        throw new Stopped(t(`${this.message}.another`), this.id);
      if (error.reason === "passphrase") throw new Stopped(t("codes.file.passphrase"), "passphrase");
      throw error.reason ? new Stopped(t(`${this.message}.${error.reason}`), this.id) : error;
    });
  }
}
