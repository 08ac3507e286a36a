// @ts-check
// A voter's page or program loads only the ballot scheme of its election.

import { DEFINITIONS } from "../../schemes/definitions.mjs";
import { DefinitionError } from "../definitions/checking.mjs";
import { fromUtf8, unbase64url } from "../format/bytes.mjs";
import { NEWER } from "../format/newer.mjs";
import { schemeOf } from "./name.mjs";

/** @import { SchemeVoting } from "../../schemes/interface.mjs" */

/** The scheme that a document names. `believe` decides whether the document is right. @param {Uint8Array} definition */
function schemeIn(definition) {
  try {
    return schemeOf(JSON.parse(fromUtf8(definition)));
  } catch {
    return schemeOf();
  }
}

/**
 * The scheme of an election, by what this device has `kept` of the vote or else by what a node has `shown`.
 * @param {{scheme?: string, definition?: string | null} | null} [shown] @param {{definition?: Uint8Array}} [kept]
 * @returns {Promise<SchemeVoting>}
 */
export async function loadVoting(shown, kept) {
  const definition = kept?.definition ?? (shown?.definition && unbase64url(shown.definition));
  const name = definition ? schemeIn(definition) : schemeOf(shown);
  if (!Object.hasOwn(DEFINITIONS, name)) throw new DefinitionError(NEWER);
  return (await import(`../../schemes/${name}/voting.mjs`)).VOTING;
}
