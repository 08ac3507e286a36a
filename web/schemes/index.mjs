// @ts-check
// The ballot schemes. Each is a folder here, with the parts that interface.mjs describes.
//
// Most parts are imported by the scheme's name, once an election has it. The two that must be there at once are listed
// in definitions.mjs and events.mjs, so that only the pages that need them load them.

import { DEFAULT_SCHEME, schemeOf } from "../lib/scheme/name.mjs";
import { TRAITS as blind } from "./blind/ui/traits.mjs";
import { TRAITS as mixnet } from "./mixnet/ui/traits.mjs";
import { TRAITS as open } from "./open/ui/traits.mjs";

/** @import { SchemeTraits } from "./interface.mjs" */

/** @type {Record<string, SchemeTraits>} */
export const SCHEMES = { blind, mixnet, open };

/** @param {{scheme?: string} | null} vote A definition, a draft, or an election as the API shows it. */
export const traitsOf = (vote) => SCHEMES[schemeOf(vote)] ?? SCHEMES[DEFAULT_SCHEME];
