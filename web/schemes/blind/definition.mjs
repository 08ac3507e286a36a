// @ts-check
// The fields of a definition that only this scheme has (section 7).

import { FORMS } from "../../lib/counting/forms.mjs";
import { demand, hasExactly, isHex, isInt, isText, MAX_NAME } from "../../lib/definitions/checking.mjs";
import { encode } from "../../lib/definitions/document.mjs";
import { isShown, longestWithNames } from "../../lib/definitions/names.mjs";
import { checkWeightClasses, MAX_WEIGHT_CLASSES } from "../../lib/definitions/weight-classes.mjs";

/**
 * @import { Definition, SchemeDefinition } from "../interface.mjs"
 * @typedef {object} BlindFields
 * @property {{name: string, n: string}[]} trustees
 * @property {number} k
 * @property {{weight: number, group?: string, n: string}[]} registrars
 * @property {true} [numbered]
 * @property {number} padLen
 * @property {{interval_us: number, ballots: number}} [epochs]
 * @typedef {Omit<Definition, "trustees"> & BlindFields} BlindDefinition
 */

const MAX_TRUSTEES = 255;
/** With more registrars than this, a credential names its own. */
const MOST_TRIED = 64;
const [LEAST_EPOCH_US, LEAST_EPOCH_BALLOTS] = [600_000_000, 20];
const MAX_CLAIMS_S = 366 * 86_400;
const PAD_STEP = 64;
const MAX_PAD_LEN = 2 + 0xffff;

/** @type {SchemeDefinition} */
export const DEFINITION = {
  fields: ["pad_len", "k", "trustees", "registrars"],
  optional: ["claims_s", "epochs", "node_trustees", "numbered"],
  checkDefinition(value, questions) {
    const { pad_len: padLen, claims_s: claimsS = 1, node_trustees: areNodes = true } = value;
    demand(
      isInt(padLen) && padLength(questions) <= padLen && padLen <= MAX_PAD_LEN,
      "pad_len does not hold every choice",
    );
    demand(isInt(claimsS) && 1 <= claimsS && claimsS <= MAX_CLAIMS_S, "the time for claims");
    demand(areNodes === true, "node_trustees is written though people are trustees");
    checkEpochs(value.epochs);
    checkRegistrars(value);
    checkKeys(value);
    return { padLen, claimsS: value.claims_s };
  },
  classes: (/** @type {BlindFields} */ { registrars }) => registrars,
  hasSoundClasses: (/** @type {BlindDefinition} */ { registrars, decimals = 0, numbered }) =>
    Boolean(numbered) === (decimals > 0 || registrars.length > MOST_TRIED || registrars.some(({ group }) => group)),
};

/** @param {any} epochs */
function checkEpochs(epochs) {
  if (epochs === undefined) return;
  demand(hasExactly(epochs, ["interval_us", "ballots"]), "the epochs");
  demand(isInt(epochs.interval_us) && epochs.interval_us >= LEAST_EPOCH_US, "an epoch is too short");
  demand(isInt(epochs.ballots) && epochs.ballots >= LEAST_EPOCH_BALLOTS, "an epoch has too few ballots");
}

/** @param {{registrars: any[], decimals?: number, numbered?: unknown}} value */
function checkRegistrars({ registrars, decimals, numbered }) {
  checkWeightClasses(registrars, decimals, ["n"]);
  demand(numbered === undefined || (numbered === true && registrars.length <= MAX_WEIGHT_CLASSES), "numbered");
}

/** @param {{trustees: any[], registrars: any[], k: any}} value */
function checkKeys({ trustees, registrars, k }) {
  demand(Array.isArray(trustees) && 1 <= trustees.length && trustees.length <= MAX_TRUSTEES, "the number of trustees");
  demand(isInt(k) && 1 <= k && k <= trustees.length, "k is not between 1 and the number of trustees");
  for (const trustee of trustees) {
    demand(hasExactly(trustee, ["name", "n"]) && isText(trustee.name) && isShown(trustee.name, MAX_NAME), "a trustee");
  }
  const moduli = [...trustees, ...registrars].map((one) => one.n);
  demand(
    moduli.every((n) => isHex(n, 384)),
    "a modulus is not 384 bytes in hex",
  );
  demand(new Set(moduli).size === moduli.length, "a modulus occurs twice");
}

/** The least multiple of 64 bytes that holds the 2-byte length and the longest valid choice. @param {any[]} questions */
function padLength(questions) {
  const formOf = (/** @type {keyof typeof FORMS} */ method) => FORMS[method];
  const answers = questions.map((question) => longestWithNames(question, formOf(question.method).longest(question)));
  return Math.ceil((2 + encode({ answers }).length) / PAD_STEP) * PAD_STEP;
}
