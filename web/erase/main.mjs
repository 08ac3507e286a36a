// @ts-check
// A person asks for her own details to be erased: /erase/.

import { api, isSignedOut } from "../ui/api.mjs";
import { notice } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { html, openPage } from "../ui/page.mjs";
import { SignIn } from "../ui/signin.mjs";
import { Work } from "../ui/work.mjs";
import { previewView } from "./preview.mjs";
import { askPatiently } from "./request.mjs";

const PATH = "/api/auth/erase";

class OwnErasure extends Work {
  /** @type {import("./preview.mjs").Preview | null} */
  #preview = null;
  #isErased = false;
  #signIn = this.#newSignIn();

  #newSignIn() {
    return new SignIn(this.page, () => this.load(), "");
  }

  async load() {
    this.#preview = null;
    await this.try(() => this.#read());
    this.page.turn();
  }

  async #read() {
    this.#preview = await api.get(PATH);
  }

  view() {
    if (this.#isErased) return notice({ kind: "good", text: t("erase.done") });
    if (!api.user) return html`<p>${t("erase.signin")}</p>${this.#signIn.view()}`;
    if (!this.#preview) return this.problems();
    return previewView(this.#preview, this, () => this.try(() => this.#erase()));
  }

  async #erase() {
    const answer = await askPatiently("POST", PATH, { refresh_token: api.refreshToken });
    if (answer?.until) return this.#read();
    this.#isErased = true;
    api.keep.save(null);
    this.page.turn();
  }

  /** Only a login of the last few minutes may erase. @param {any} error */
  explain(error) {
    if (isSignedOut(error) || ["LoginNotFresh", "OnlyForVoting"].includes(error.refusal)) {
      api.keep.save(null);
      this.#preview = null;
      this.#signIn = this.#newSignIn();
    }
    return super.explain(error);
  }
}

/** @type {OwnErasure | null} */
let erasure = null;
const page = await openPage({
  areas: ["erase"],
  guide: "/help/guide/erasing#erase-a-person",
  view: () => html`<h1>${t("erase.own")}</h1>${erasure?.view()}`,
});
erasure = new OwnErasure(page);
if (api.user) await erasure.load();
else page.update();
