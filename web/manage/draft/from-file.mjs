// @ts-check
// A new draft from an election file: one that the console has saved, or that `ballot organiser draft` reads.

import { api } from "../../ui/api.mjs";
import { asWritten } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { inAWeek } from "../parts/clock.mjs";
import { Component } from "../parts/component.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { address } from "../parts/route.mjs";
import { keepFileWarnings } from "./file-warnings.mjs";
import { jsonFault } from "./json-fault.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Refused } from "../../ui/api.mjs"
 * @typedef {{fields: Partial<Schemas["DraftBody"]>, trustees: {name: string, email: string}[]}} ElectionFile
 */

/** No name may be garbled by a wrong encoding. Throws Stopped. @param {File} file */
async function textOf(file) {
  const { decode, Unclear } = await import("../../lists/sheet.mjs");
  try {
    return decode(new Uint8Array(await file.arrayBuffer()));
  } catch (error) {
    throw new Stopped(t(error instanceof Unclear && error.what === "encoding" ? "file.encoding" : "file.wrong"));
  }
}

/** Dates that have passed give way to those of a new election. Throws Stopped. @param {string} text @returns {ElectionFile} */
function read(text) {
  let found;
  try {
    found = JSON.parse(text);
  } catch {
    const fault = text.trimStart().startsWith("{") && jsonFault(text);
    throw new Stopped(
      fault ? t(`file.json.${fault.cause}`, { line: String(fault.line), text: fault.text }) : t("file.wrong"),
    );
  }
  // No file publishes a vote, because the console asks before it does that.
  const { trustees = [], audience: _, ...fields } = found ?? {};
  const areNamed = Array.isArray(trustees) && trustees.every((trustee) => trustee?.name && trustee.email);
  if (typeof fields.title !== "string" || !Array.isArray(fields.questions ?? fields.contests) || !areNamed)
    throw new Stopped(t("file.wrong"));
  if (Date.parse(fields.opens_at) <= Date.now()) fields.opens_at = null;
  if (Date.parse(fields.closes_at) <= Date.now()) fields.closes_at = inAWeek();
  if (Date.parse(fields.counts_at) <= Date.now()) Object.assign(fields, { count_waits: true, counts_at: null });
  return { fields, trustees };
}

export class FromFile extends Component {
  /** @type {ElectionFile} */
  #file = { fields: {}, trustees: [] };
  /** The draft that was made of it. If an invitation is refused, a second try makes no second one. */
  #id = "";

  /** @param {File} file */
  async open(file) {
    const { desk } = this;
    const before = this.#file;
    if (!(await desk.try(async () => (this.#file = read(await textOf(file)))))) return;
    if (JSON.stringify(before.fields) !== JSON.stringify(this.#file.fields)) this.#id = "";
    const onYes = () => desk.try(() => this.#draft());
    const names = this.#file.trustees.map(({ name, email }) => html`<li>${asWritten(`${name}, ${email}`)}</li>`);
    const step = { title: t("file.trustees"), text: html`<ul>${names}</ul>`, yes: t("file.invite"), no: t("cancel") };
    await (names.length ? confirmStep(desk, { ...step, onYes }) : onYes()); // Nobody is mailed unasked.
  }

  async #draft() {
    const { fields, trustees } = this.#file;
    try {
      if (!this.#id) {
        const answer = await api.post("/api/elections?unfinished=1", fields);
        keepFileWarnings(answer);
        this.#id = answer.id;
      }
    } catch (error) {
      const { refusal = "", message } = /** @type {Refused} */ (error);
      throw ["MalformedBody", "BadDefinition"].includes(refusal)
        ? new Stopped(`${t("file.wrong")} (${message})`)
        : error;
    }
    for (const { name, email } of trustees)
      await api.post(`/api/elections/${this.#id}/trustees/invite`, { name, email });
    location.hash = address(this.#id, "summary");
  }
}
