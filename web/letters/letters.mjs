// Letters with voting codes, one a sheet, in the election's language whatever the page speaks. The console and
// `ballot organiser codes letters` both draw them here.

import { turns } from "../lib/client/turns.mjs";
import { isNamed } from "../lib/scheme/name.mjs";
import { askWords } from "../ui/i18n.mjs";
import { qrCode } from "../ui/qr.mjs";
import { html, nothing, render } from "../ui/vendor/lit-html.js";
import { motionsOf, numberedItems, quorumKey } from "./notice.mjs";

/**
 * @typedef {{number: string, name: string, email?: string, postal: string, code: string, link: string, kind?: Kind,
 *   is_exposed?: boolean}} Letter `is_exposed`: her weight or group may show how she voted.
 * @typedef {"invitation" | "reminder" | "replacement"} Kind
 * @typedef {object} Batch
 * @property {any} election As the API shows it.
 * @property {{name: string, colour: string, logo: string} | null} [branding] The organisation's.
 * @property {string} fingerprint Of the organiser's key, in hex.
 * @property {Kind} kind Of the letters that have none of their own.
 * @property {"A4" | "Letter"} paper
 * @property {"left" | "right"} [window] Where the envelope has it.
 * @property {import("./notice.mjs").Notice | null} [notice] Of a meeting.
 * @property {string | null} [nominateUntil] While the draft takes nominations.
 * @property {string} [phone] Whom to call about a lost code.
 * @property {Letter[]} letters
 */

/** As in mails: a clock of 24 hours leaves no doubt about half past midnight. */
const LOCALES = { en: "en-GB", pt: "pt-PT" };
/** An address of more lines, or a longer one, is set smaller to stay in the window. */
const USUAL_LINES = 5;
const USUAL_LINE = 38;
/** Codes are random, so one pattern serves as well as the best of eight, and saves most of the time. */
const QR_MASK = 2;

/**
 * Fills `container` with the letters. A screen shows the first one, and paper all.
 * @param {HTMLElement} container @param {Batch} batch @param {(done: number) => void} [progress]
 */
export async function makeLetters(container, batch, progress = () => {}) {
  const { language } = batch.election;
  const words = Object.assign({}, ...(await askWords(language, ["letter"])));
  const write = writer(words, batch);
  const [sheets, turn] = [document.createElement("div"), turns()];
  sheets.className = `letters ${batch.paper.toLowerCase()}-paper ${batch.window ?? "left"}-window`;
  Object.assign(sheets, { lang: language, dir: language === "ar" ? "rtl" : "ltr", translate: false });
  sheets.style.setProperty("--letterhead-line", batch.branding?.colour ? `1mm solid ${batch.branding.colour}` : "");
  const enclosure = enclosureOf(words, batch);
  for (const [done, letter] of batch.letters.entries()) {
    render(write(letter), sheets.appendChild(document.createElement("article")));
    const hasAgendaAlready = batch.election.meeting && (letter.kind ?? batch.kind) === "replacement";
    if (enclosure && !hasAgendaAlready) sheets.append(enclosure.cloneNode(true));
    if (done % 100 === 0) progress(done);
    await turn();
  }
  container.replaceChildren(sheets);
  await sheets
    .querySelector("img")
    ?.decode()
    .catch(() => {}); // Printing does not wait for the logo.
  progress(batch.letters.length);
}

/**
 * Returns the sheet that follows each letter, if there is a meeting's agenda or a motion to print. It can have many pages.
 * @param {Record<string, string>} words @param {Batch} batch
 */
function enclosureOf(words, { election, notice }) {
  const items = election.meeting
    ? numberedItems(notice ?? { items: [] })
    : motionsOf(election).map((wording) => ({ number: "", wording }));
  if (!items.length) return null;
  const sheet = Object.assign(document.createElement("section"), { className: "agenda-sheet" });
  const item = ({ number, wording: text }) => {
    const [title, ...wording] = text.split("\n");
    return html`<li><strong>${number} <bdi>${title}</bdi></strong><p dir="auto">${wording.join("\n")}</p></li>`;
  };
  const proxies = election.proxies ? html`<p>${words["letter.meeting.proxies"]}</p>` : nothing;
  // A ballot may have other questions between its motions, so these get no numbers.
  const list = election.meeting
    ? html`${proxies}<p>${words[notice.was_adjourned ? "letter.meeting.open_business" : "letter.meeting.agenda"]}</p><ol>${items.map(item)}</ol>`
    : html`<p>${words["letter.wording"]}</p><ul>${items.map(item)}</ul>`;
  render(html`<h2><bdi>${election.title}</bdi></h2>${list}`, sheet);
  return sheet;
}

/** What all letters share is worked out once. @param {Record<string, string>} words @param {Batch} batch */
function writer(words, { election, branding, fingerprint, notice, nominateUntil, phone = "", kind: usual }) {
  const word = (key) => (election.meeting && words[`letter.meeting.${key}`]) || words[`letter.${key}`];
  const say = (key, values = {}) =>
    word(key)
      .split(/\{(\w+)\}/)
      .map((part, at) => (at % 2 ? html`<bdi>${values[part]}</bdi>` : part));
  const strong = (text) => html`<strong>${text}</strong>`;
  const { title, contact, closes_at: closesAt } = election;
  const opensAt = notice?.sitting > 1 ? notice.opens_at : election.opens_at;
  const quorum = notice ? quorumKey(notice) : "";
  const organisation = election.organised_by || (branding?.name ?? "");
  const logo = branding?.logo ? html`<img src=${branding.logo} alt="" />` : nothing;
  const opens = opensAt && election.status !== "open" ? moment(opensAt, election) : "";
  const closes = closesAt ? strong(moment(closesAt, election)) : words["letter.by_hand"];
  const isUndated = closesAt && Date.parse(closesAt) <= Date.parse(nominateUntil); // That deadline must still move.
  const isNamedVote = isNamed(election) && !election.meeting;
  const hasLongTexts =
    isNamedVote ||
    quorum ||
    `${title}${organisation}${contact}${phone}${notice?.place ?? ""}${notice?.chair ?? ""}`.length > 240;
  const today = new Date().toLocaleDateString(LOCALES[election.language] ?? election.language, {
    dateStyle: "long",
    numberingSystem: "latn",
  });
  const details = ["place", "chair"].map((name) => (notice?.[name] ? html`${say(name, notice)}<br />` : nothing));
  if (quorum) details.push(html`${say(quorum, { count: notice.needed?.toLocaleString(election.language) })}`);
  const groups = fingerprint.match(/.{4}/g).join(" ");
  return ({ number, name, postal, code, link, kind = usual, is_exposed: isExposed = false }) => html`
    <header class=${hasLongTexts || isExposed ? "small" : ""}><bdi>${organisation}</bdi>${logo}</header>
    ${addressee(name, postal)}
    <div class="letter-text ${hasLongTexts || isExposed ? "small" : ""}">
      <h2>${say(kind)}</h2>
      <p>${name ? say("greeting.name", { name }) : say("greeting")}</p>
      <p>${say(`${kind}.text`, { title: strong(title) })}</p>
      ${nominateUntil ? html`<p>${say("nominate", { time: strong(moment(nominateUntil, election)) })}</p>` : nothing}
      <div class="letter-key">
        ${qrCode(link, words["letter.qr"], QR_MASK)}
        <div>
          <p>${say("scan")}</p>
          <p>${say("type", { address: strong(shortAddress(link)) })}</p>
          <p class="code"><bdi dir="ltr">${code}</bdi></p>
          ${number ? html`<p>${say("number", { number })}</p>` : nothing}
        </div>
      </div>
      <p>${opens ? html`${say("opens", { time: opens })}<br />` : nothing}${election.meeting ? details : isUndated ? nothing : say("closes", { time: closes })}</p>
      ${election.way === "both" ? html`<p>${say("both")}</p>` : nothing}
      <p>${say("secret")}${isNamedVote ? html` ${say("named")}` : nothing}${isExposed ? html` ${strong(say("exposed"))}` : nothing}</p>
      ${contact || phone ? html`<p>${say("contact", { contact })} ${phone ? say("phone", { phone: html`<strong dir="ltr">${phone}</strong>` }) : nothing}</p>` : nothing}
      <p class="fingerprint">${say("fingerprint")}<br /><bdi dir="ltr">${groups}</bdi></p>
    </div>
    <time class="letter-date">${today}</time>`;
}

function addressee(name, postal) {
  const lines = [name, ...postal.split("\n")].filter(Boolean);
  const isLong = lines.length > USUAL_LINES || lines.some((line) => line.length > USUAL_LINE);
  return html`<address dir="auto" class=${isLong ? "small" : ""}>${lines.join("\n")}</address>`;
}

/** What people type who cannot scan. */
export const shortAddress = (link) => link.replace(/^https:\/\//, "").replace(/\/#.*/, "");

/** With weekday, year and zone. The zone has a name, or is an offset, which older browsers do not take. */
function moment(time, { language, time_zone: zone }) {
  const [, sign, hours, minutes] = /^([+-])(\d\d):(\d\d)$/.exec(zone) ?? [];
  const shift = sign ? Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * 60_000 : 0;
  const isNamed = !sign && zone?.includes("/");
  const [date, locale] = [new Date(Date.parse(time) + shift), LOCALES[language] ?? language];
  const where = { timeZone: sign ? "UTC" : (zone ?? "UTC"), numberingSystem: "latn" };
  const written = date.toLocaleString(locale, { ...where, dateStyle: "full", timeStyle: "short", hourCycle: "h23" });
  const parts = new Intl.DateTimeFormat(locale, { ...where, timeZoneName: isNamed ? "long" : "short" }).formatToParts(
    date,
  );
  return `${written} (${sign ? `UTC${zone}` : parts.find(({ type }) => type === "timeZoneName").value})`;
}
