// Words in the reader's language: messages/LANGUAGE/AREA.json, numbers and dates as they are written there.

import { NoAnswer } from "../lib/client/nodes.mjs";

export const LANGUAGES = {
  en: "English",
  de: "Deutsch",
  fr: "Français",
  es: "Español",
  it: "Italiano",
  pt: "Português",
  nl: "Nederlands",
  pl: "Polski",
  uk: "Українська",
  tr: "Türkçe",
  ar: "العربية",
  zh: "中文",
};
const RIGHT_TO_LEFT = ["ar"];
const KEPT = "language";

let messages = {};
let plurals = new Intl.PluralRules("en");

let language = "en";
/** It is kept, because making one takes far longer than using it. @type {Intl.NumberFormat | undefined} */
let numberFormat;

/** The language spoken now, as in `LANGUAGES`. */
export const currentLanguage = () => language;

/** The first language that the reader chose or the browser asks for, of those that are `spoken`. */
export function wantedLanguage(spoken = Object.keys(LANGUAGES)) {
  const wanted = [kept(), ...navigator.languages].map((tag) => tag?.split("-")[0]);
  return wanted.find((tag) => spoken.includes(tag)) ?? "en";
}

/** Messages that were asked for, by "LANGUAGE/AREA". @type {Map<string, Promise<Record<string, any>>>} */
const asked = new Map();

function ask(name) {
  if (!asked.has(name)) asked.set(name, load(name));
  return asked.get(name);
}

/** Fetches a file of messages. Throws NoAnswer if a later attempt may succeed. @param {string} name */
async function load(name) {
  // A page in a single file (`ballot pages file`) has its words with it.
  const packed = document.getElementById("messages")?.textContent;
  if (packed) return JSON.parse(packed)[name];
  const response = await fetch(new URL(`messages/${name}.json`, import.meta.url)).catch(() => null);
  const loaded = response?.ok ? await response.json().catch(() => null) : null;
  if (loaded) return loaded;
  asked.delete(name); // The next who asks tries again.
  if (response?.status === 404) throw new Error(`no messages ${name}`);
  throw Object.assign(new NoAnswer(`no messages ${name}`), { isOffline: !response });
}

/** The messages that a page needs whose areas these are; whoever asks early finds them there later. */
export const askWords = (wanted, areas) => Promise.all(["common", ...areas].map((area) => ask(`${wanted}/${area}`)));

/** @type {Promise<void>} */
let lastChange = Promise.resolve();

/**
 * Loads the messages of these areas and speaks that language from now on. Calls take effect in the order in which they
 * were made, so a slow one cannot undo a later one.
 * @param {string | undefined} wanted Without one, the language stays what it is by then.
 * @param {string[]} areas
 */
export function speak(wanted, areas) {
  const change = () => changeMessages(wanted ?? language, areas);
  lastChange = lastChange.then(change, change);
  return lastChange;
}

async function changeMessages(wanted, areas) {
  messages = Object.assign({}, ...(await askWords(wanted, areas)));
  language = wanted;
  numberFormat = undefined;
  plurals = new Intl.PluralRules(wanted === "pt" ? "pt-PT" : wanted); // In Brazil, zero is singular.
  document.documentElement.lang = wanted;
  document.documentElement.dir = RIGHT_TO_LEFT.includes(wanted) ? "rtl" : "ltr";
}

export const has = (key) => Object.hasOwn(messages, key);

/**
 * The message with this key, its {names} filled in. A message with plural forms ({"one": …, "other": …}) goes by the
 * value `count`.
 * @param {string} key
 * @param {Record<string, string | number>} [values]
 */
export function t(key, values = {}) {
  return parts(key, values).join("");
}

/** The same as a list of texts and values, so that a value may be a template: html`<p>${parts("signin.sent", { email })}</p>`. */
export function parts(key, values = {}) {
  const message = messages[key];
  if (message === undefined) return [key];
  const text = typeof message === "string" ? message : (message[plurals.select(values.count)] ?? message.other);
  return text.split(/\{(\w+)\}/).map((part, at) => (at % 2 ? shown(values[part]) : part));
}

/** Amid words that run from right to left, a text keeps its own direction, and its full stop its side. */
function shown(value) {
  if (typeof value === "number") {
    numberFormat ??= new Intl.NumberFormat(locale(), { maximumFractionDigits: 9 });
    return numberFormat.format(value);
  }
  return typeof value === "string" && RIGHT_TO_LEFT.includes(language) ? `\u2068${value}\u2069` : value;
}

/**
 * The language as it is written where the reader lives: "en-GB" has other dates than "en-US". Digits are 0 to 9
 * everywhere, as in mailed codes and in what organisers write, so that no page has two kinds.
 */
export function locale() {
  const tag = navigator.languages.find((tag) => tag.split("-")[0] === language) ?? language;
  return new Intl.Locale(tag, { numberingSystem: "latn" }).toString();
}

/** The text with the decimal digits of every script as 0 to 9: keyboards type their own. */
export const plainDigits = (text) => text.replace(/\p{Nd}/gu, (digit) => String(worth(digit.codePointAt(0))));

/** Unicode has digits only in whole rows from zero to nine, some of them side by side. */
function worth(point) {
  let first = point;
  while (/\p{Nd}/u.test(String.fromCodePoint(first - 1))) first--;
  return (point - first) % 10;
}

/**
 * "Friday, 18 June, 18:00", as the reader's clock has it. `time` is what the API says.
 * @param {any} time
 * @param {{time_zone?: string | null}} [election] The reader's zone is named unless this election's clocks agree with it.
 */
export function moment(time, election) {
  const date = new Date(time);
  const written = date.toLocaleString(locale(), {
    weekday: "long",
    day: "numeric",
    month: "long",
    year: date.getFullYear() === new Date().getFullYear() ? undefined : "numeric",
    hour: "numeric",
    minute: "2-digit",
    timeZoneName: election && !isReadersTime(date, election.time_zone) ? "long" : undefined,
  });
  return language === "fr" ? written.replace(/ 1 (?=\p{L}{3})/u, " 1er ") : written;
}

/** Whether a zone has the reader's time on that date. It is a name, an offset, null for UTC, or undefined if not known. */
function isReadersTime(date, zone) {
  if (zone === undefined) return false;
  // Older browsers take no offset as a zone.
  if (/^[+-]/.test(zone)) return Date.parse(`1970-01-01T00:00${zone}`) === date.getTimezoneOffset() * 60_000;
  try {
    return date.toLocaleString("en", { timeZone: zone || "UTC" }) === date.toLocaleString("en");
  } catch {
    return false; // The zone is newer than this browser.
  }
}

/** Speaks it now and on the next visit. */
export function keepLanguage(chosen) {
  try {
    localStorage.setItem(KEPT, chosen);
  } catch {
    // A private window: it lasts as long as the page.
  }
}

function kept() {
  try {
    return localStorage.getItem(KEPT);
  } catch {
    return null;
  }
}
