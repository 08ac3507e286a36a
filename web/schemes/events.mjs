// @ts-check
// Each ballot scheme's events. An audit knows all of them, whatever schemes the log has.

import * as blind from "./blind/events.mjs";
import * as mixnet from "./mixnet/events.mjs";
import * as open from "./open/events.mjs";

export const EVENTS = { blind, mixnet, open };

/** @template Union @typedef {(Union extends unknown ? (part: Union) => void : never) extends (all: infer All) => void ? All : never} Merged */
/** @typedef {(typeof EVENTS)[keyof typeof EVENTS]} Events */

/** @type {Merged<Events["KINDS"]>} */
export const SCHEME_KINDS = Object.assign({}, ...Object.values(EVENTS).map(({ KINDS }) => KINDS));
/** @type {Merged<Events["LIFE_CYCLE"]>} */
export const SCHEME_LIFE_CYCLE = Object.assign({}, ...Object.values(EVENTS).map(({ LIFE_CYCLE }) => LIFE_CYCLE));
