// @ts-check
// What a nominee says of herself: its fields, and how it is shown. The console uses both too.

import { photoField } from "../manage/questions/photo.mjs";
import { asWritten, choice, field } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { prose } from "../ui/text.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Work } from "../ui/work.mjs"
 * @typedef {Schemas["NominationView"]} Nomination
 * @typedef {Schemas["OpenPosition"]} Position
 * @typedef {Pick<Nomination, "name" | "statement" | "photo" | "details">} Profile
 */

const [MAX_NAME, MAX_STATEMENT, MAX_DETAIL] = [200, 10_000, 90];
const TAG_KINDS = { proposed: "", consented: "", accepted: "good", rejected: "bad", withdrawn: "warn" };

/** The details that limit seats or reserve them. @param {Position} position */
export const limitsOf = ({ details = [] }) => details.filter((detail) => detail.at_most || detail.at_least);

/** With only the details that the position asks for. @param {Position} position @param {Partial<Profile>} [known] @returns {Profile} */
export const profileOf = ({ details: asked = [] }, { name = "", statement = "", photo = "", details = {} } = {}) => ({
  name,
  statement,
  photo,
  details: Object.fromEntries(asked.map(({ label }) => [label, Object.hasOwn(details, label) ? details[label] : ""])),
});

/**
 * It offers the answers that the `others` have given.
 * @param {Schemas["Detail"]} detail @param {number} at @param {Record<string, string>} answers
 * @param {(change: Pick<Profile, "details">) => void} onType @param {Nomination[]} [others]
 */
function detailField({ label, at_least: isTick, sitting = [] }, at, answers, onType, others = []) {
  const [name, value] = [`detail-${at}`, answers[label]];
  const onInput = (/** @type {string} */ typed) => onType({ details: { ...answers, [label]: typed } });
  const onChange = (/** @type {boolean} */ isTicked) => onInput(isTicked ? "yes" : "");
  if (isTick) return choice({ name, value: "yes", label, type: "checkbox", checked: Boolean(value), onChange });
  const earlier = new Set([...sitting, ...others.map((other) => (other.confirmed_details ?? other.details)[label])]);
  return html`${field({ name, label, hint: t("nominate.detail.hint"), value, maxlength: MAX_DETAIL, list: `${name}-earlier`, onInput })}
    <datalist id="${name}-earlier">${[...earlier].filter(Boolean).map((answer) => html`<option value=${answer}></option>`)}</datalist>`;
}

/**
 * The details that are typed, and then one question with a box for each kind of reserved seat.
 * @param {Schemas["Detail"][]} details @param {Record<string, string>} answers
 * @param {(change: Pick<Profile, "details">) => void} onType @param {Nomination[]} others
 */
export function detailFields(details, answers, onType, others) {
  const fields = details.map((detail, at) => detailField(detail, at, answers, onType, others));
  const boxes = fields.filter((_, at) => details[at].at_least);
  const reserved = html`<fieldset class="field"><legend>${t("nominate.reserved")}</legend>
    <p class="hint">${t("nominate.reserved.hint")}</p>${boxes}</fieldset>`;
  return html`${fields.filter((_, at) => !details[at].at_least)} ${boxes.length ? reserved : nothing}`;
}

/**
 * @param {Position} position @param {Profile} profile @param {(change: Partial<Profile>) => void} onType
 * @param {Work} work @param {Nomination[]} [others]
 */
export function profileFields({ details = [] }, profile, onType, work, others = []) {
  return html`
    ${field({
      name: "name",
      label: t("nominate.name"),
      value: profile.name,
      maxlength: MAX_NAME,
      error: work.errorAt("name"),
      onInput: (typed) => onType({ name: typed }),
    })}
    ${detailFields(details, profile.details, onType, others)}
    ${field({
      name: "statement",
      label: t("nominate.statement"),
      hint: t("nominate.statement.hint", { limit: MAX_STATEMENT }),
      value: profile.statement,
      lines: true,
      maxlength: MAX_STATEMENT,
      onInput: (typed) => onType({ statement: typed }),
    })}
    ${photoField("photo", profile.photo, (photo) => onType({ photo }), work, "nominate.photo")}
  `;
}

/** @param {Nomination} nomination @param {string} text */
export const stateTag = ({ state, left_office: hasLeft }, text) =>
  html`<span class="tag ${hasLeft ? "warn" : TAG_KINDS[state]}">${text}</span>`;

/** `more` stands below the statement. @param {Nomination} nomination @param {string} state @param {unknown} [more] */
export function nomineeCard(nomination, state, more = nothing) {
  const { name, photo, statement, details, reason } = nomination;
  const answers = Object.entries(nomination.confirmed_details ?? details).filter(([, answer]) => answer);
  const line = (/** @type {string[]} */ [label, answer]) => (answer === "yes" ? label : `${label}: ${answer}`);
  return html`<li class="card nominee">
    <header>
      ${photo ? html`<img class="photo" src=${photo} alt="" />` : nothing}
      <div><h3>${asWritten(name)}</h3>${stateTag(nomination, state)}</div>
    </header>
    ${answers.length ? html`<p class="soft">${asWritten(answers.map(line).join(" · "))}</p>` : nothing}
    ${statement ? html`<div class="field">${prose(statement)}</div>` : nothing}
    ${reason ? html`<p class="lines"><strong>${t(nomination.support_waived ? "nominate.waived" : "nominate.reason")}</strong> ${asWritten(reason)}</p>` : nothing}
    ${more}
  </li>`;
}

/** Whether it waits for supporters, and not for the committee. @param {Nomination} nomination @param {number} needed */
export const seeksSupport = ({ state, supporter_count: count }, needed) =>
  state === "consented" && (count ?? 0) < needed;

/** The message that names its state. @param {Nomination} nomination @param {Schemas["NominationList"]} list */
export function stateKey(nomination, { call }) {
  if (nomination.elected) return "nominate.state.elected";
  if (nomination.left_office) return "nominate.state.left";
  if (!seeksSupport(nomination, call.supporters)) return `nominate.state.${nomination.state}`;
  if (call.period !== "closed") return "nominate.state.seeking";
  // Only the nominee and the committee know the number of supporters.
  return nomination.supporter_count === null ? "nominate.state.consented" : "nominate.state.short";
}
