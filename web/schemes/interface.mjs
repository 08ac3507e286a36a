// @ts-check
// What a ballot scheme provides, part by part. These are only types, so no page loads this file.

/**
 * @import { Step, Topic } from "../lib/audit/book.mjs"
 * @import { Run } from "../lib/audit/checks.mjs"
 * @import { CountDocument } from "../lib/audit/recount.mjs"
 * @import { AuditState } from "../lib/audit/state.mjs"
 * @import { Election } from "../lib/audit/tables.mjs"
 * @import { Log } from "../lib/client/log.mjs"
 * @import { BaseVoter } from "../lib/client/voter.mjs"
 * @import { WeightClass } from "../lib/definitions/weight-classes.mjs"
 */

/**
 * A definition as `readDefinition` gives it (section 7). Each scheme has more fields.
 * @typedef {object} Definition
 * @property {string} [scheme]
 * @property {string} title
 * @property {any[]} questions
 * @property {number} opensUs
 * @property {number} closesUs
 * @property {{size: number, root: string}} roll
 * @property {string} origin
 * @property {string} genesis
 * @property {string} [pages]
 * @property {number} [decimals]
 * @property {number} [proxies]
 * @property {true} [late_voters]
 * @property {true} [attested]
 * @property {true} [paper]
 * @property {number} [counts_us] The count waits until then; with 0, until an organiser starts it.
 * @property {number} [claimsS] How long after the close voters may claim that they cast nothing, if the scheme has claims.
 * @property {string} [first_round]
 * @property {boolean | string[][]} [one_office]
 * @property {boolean} [needs_quorum]
 * @property {{position: string, names: string[]}[]} [unopposed]
 * @property {boolean} [decision_rules]
 * @property {"code" | "both"} [way]
 * @property {string} [organiser_key]
 * @property {{id: string, members: object[], entitled?: object[], guests?: {id: string, key: string}[],
 *   excluded?: {id: string, group: string, weight: number, decimals: number}[]}} [meeting]
 * @property {{name: string}[]} [trustees] With `k` and `node_trustees`, only in a scheme that has trustees.
 * @property {number} [k]
 * @property {true} [node_trustees]
 */

/**
 * `DEFINITION` in definition.mjs.
 * @typedef {object} SchemeDefinition
 * @property {string[]} fields Those that it requires beside the common ones. All but the default scheme list "scheme".
 * @property {string[]} optional
 * @property {(value: any, questions: any[]) => object} checkDefinition Gives the members to add to the
 *   definition. Throws DefinitionError.
 * @property {(value: any) => WeightClass[]} classes In their order.
 * @property {(value: any) => boolean} [hasSoundClasses] Whether its own fields fit the classes. An organiser
 *   asks before signing.
 */

/**
 * `VOTING` in voting.mjs.
 * A vote goes through `believe`, `begin`, `reserve`, `fillIn` and `cast` of the scheme's `Voter`. What it keeps on the
 * device has at least `eid` and `definition`, then the ballot as `body`, and in the end `receipt` and `recorded`. If
 * the ballot can only be sent with a login, `castFor` is the id of its voter.
 * @typedef {object} SchemeVoting
 * @property {new (...parts: ConstructorParameters<typeof BaseVoter>) => BaseVoter & Casting} Voter
 * @property {() => void} prepare Begins slow work for the next ballot, while the voter reads.
 * @property {(kept: any) => boolean} isReserved Whether this device can cast without a sign-in.
 * @property {(shown: any) => boolean} isCast For a voter who has begun to vote: whether the ballot is surely cast.
 * @property {(definition: any, kept: any) => string} groupOf The group for which this device's ballot is.
 * @property {(kept: any) => string} receiptFile
 * @property {(log: Log, id: string, kept: any, from: number) => Promise<any[][] | null>} [countedAnswers] The voter's
 *   own answers as they were counted, or null if the count does not have them. Only where a receipt shows the vote.
 * @property {(log: Log, id: string, kept: any) => Promise<boolean>} [isCounted] In its place, where a receipt does not.
 * @property {(kept: any) => string} [votingFile] Only where a vote can be begun and not cast. Then the page offers to
 *   go on at another device, and the `Voter` has `privateCode`, `resumeLink`, `resumeFile` and `regain`.
 * @property {() => Promise<BallotTests>} [loadTests] Only where a voter can test a ballot instead of casting it.
 * @property {(kept: any) => string} [fingerprintOf] Then this returns the fingerprint of the ballot that is kept.
 *
 * @typedef {object} BallotTests
 * @property {(election: any, answers: any[][]) => Promise<UncastBallot>} seal For an election that the `Voter` believes.
 * @property {(log: Log, id: string, openedAt: number) => Promise<Checker>} checker Proves the opening, and computes the key.
 * @property {(log: Log, shown: import("#api").Schemas["ElectionView"], member: import("#api").Schemas["ElectorView"],
 *   code: string) => Promise<{index: number, fingerprint: string} | null>} recorded Proves the ballot that a node names
 *   as this member's. With a voting code, that must have signed it. Throws Untrusted.
 *
 * @typedef {object} UncastBallot It is only in memory. After `test` or `release`, both throw.
 * @property {string} fingerprint
 * @property {() => string} test Returns the text for a checker, and erases the ballot.
 * @property {() => {ballot: Uint8Array, message: Uint8Array}} release Returns the ballot for `fillIn`, and erases the seed.
 *
 * @typedef {object} Checker
 * @property {Definition} definition
 * @property {(text: string) => Promise<{answers: any[][], fingerprint: string}>} check For a bad test, it throws an error
 *   with a `fault`.
 *
 * @typedef {object} Casting
 * @property {(id: string, answers: any[][]) => Promise<boolean>} fillIn Seals the ballot. False if there is one already.
 * @property {(id: string) => Promise<{index: number, signers: number, servers: number}>} cast Sends it, and checks the
 *   receipt. After NoAnswer it is called again.
 * @property {() => void} [connect] Opens the ballot's connection, if that is not the login's.
 * @property {(id: string) => Promise<unknown>} [dispatch] Starts the request of `cast`, and does not wait for its answer.
 */

/**
 * `AUDIT` in audit/index.mjs.
 * @typedef {object} SchemeAudit
 * @property {Topic[]} topics For its own events, and for common ones in its elections. They must keep `voted`, `casts`
 *   and `publishedAt` of the election, and lead it from "closed" to "published". They do slow work only where
 *   `state.covers(election)`.
 * @property {Record<string, (...inputs: any[]) => unknown>} jobs Checks for any thread: see lib/audit/checks.mjs.
 * @property {(election: Election) => Uint8Array[]} ballots Those that are public, as their receipts name them.
 * @property {(state: AuditState, election: Election, run: Run, tell: (done: number) => void) =>
 *   Promise<CountDocument | null>} recount Opens the ballots and counts them with `countVotes`. Null if it is too early.
 * @property {(step: Step<"ElectionGivenUp">) => unknown} [requireUncountable] A rule. Without it, nothing is given up.
 * @property {boolean} [reservesVotes] Whether a voter gets the right to cast before her ballot, which a recovery can lose.
 * @property {(election: Election) => boolean} [canPause] Whether it can go on after a restore. By default it can.
 * @property {(election: Election) => void} [forgetBallots] Frees the ballots of an election that is over and not checked.
 * @property {(election: Election) => number} [unused] How many who began to vote have shown that they cast nothing.
 * @property {(election: Election, node: number) => boolean} [awaits] Whether a node has yet to attest the ballots.
 * @property {(election: Election) => {index: number, kind: string, author: number, fault: string}[]} [rejectedSteps]
 *   Wrong contributions to the count that the nodes refused. It is asked after `recount`.
 */

/**
 * `TRAITS` in ui/traits.mjs: what pages must know without loading the scheme. That file imports nothing.
 * @typedef {object} SchemeTraits
 * @property {"none" | "optional" | "required"} trustees Whether people hold its keys.
 * @property {boolean} [takesTurns] Its trustees make the key together and take turns in the count. A second round uses
 *   the key of the first.
 * @property {boolean} [hasCredentials] A ballot comes without a login, unless the vote was resumed after a restore.
 * @property {Trust} trust
 *
 * @typedef {object} Trust Whom a vote has to trust, as keys of messages.
 * @property {(signIn: string) => string[]} sentences For voters who sign in by "mail", "mail.codes", "code" or "both".
 * @property {string} [couldLearn] Who could learn a vote, unless that depends on how voters sign in.
 * @property {string} [proven] What an audit has checked beside the count.
 * @property {string[]} limits What no audit can show.
 * @property {string[]} [limitsAmongOthers] In their place, if elections of other schemes were checked too.
 */

/**
 * `CONSOLE` in ui/console.mjs.
 * @typedef {object} SchemeConsole
 * @property {(document: any, draft: any, people: any[]) => Terms} terms Its own fields of a definition's document,
 *   beside what the draft and the `people` among its trustees ask for. The organiser signs only if they are equal.
 * @property {(trustee: any) => string} [fingerprintOf] Of a trustee in a definition, if each has a key of their own.
 * @property {Turns} [turns] If its trustees take turns.
 * @property {() => Promise<OwnKeyTools>} [loadOwnKey] If the organiser can be its only trustee.
 * @property {() => Promise<OwnCount>} [loadOwnCount] Likewise.
 *
 * @typedef {object} OwnKeyTools
 * @property {(election: string, passphrase: string, fileName: string) => Promise<Fingerprint | undefined>} make Saves
 *   the key as a file and in this browser, and enrols it. It can be repeated. Returns nothing if another key is enrolled.
 * @property {(election: string) => Promise<string>} keptFile This browser's copy of the file, or "".
 * @property {(election: string, text: string, passphrase: string) => Promise<{key: any, fingerprint: Fingerprint}>} open
 *   Throws an error whose `reason` is "file", "newer", "passphrase" or "another".
 * @property {(election: string) => Promise<void>} forget Removes this browser's copy.
 *
 * @typedef {object} OwnCount
 * @property {string} messages The area that a page must learn first.
 * @property {(election: string, key: any, page: CountingPage) => Promise<void>} count
 * @property {(error: any) => string} explain Why a check has stopped the count, or "" for any other error.
 *
 * @typedef {object} CountingPage
 * @property {number} ballots How many the organiser was told that there are.
 * @property {(doubts: string[]) => Promise<unknown>} confirm Throws unless she wants to count all the same.
 * @property {(task: {label: string, value: number}) => void} tell
 *
 * @typedef {{times?: [unknown, unknown], trustees: [unknown, unknown]}} Terms
 *
 * @typedef {object} Turns
 * @property {(id: string) => string} path Where the API has an election's `TrusteeProgress`.
 * @property {(progress: any) => Promise<Fingerprint[]>} fingerprintsIn Throws if a key is unsound.
 * @property {(id: string, definition: string) => Promise<Fingerprint[]>} fingerprintsInDefinition None if a key is unsound.
 *
 * @typedef {object} TrusteeProgress What the servers say, which proves nothing.
 * @property {string} scope The id of the election or meeting for which the key is made.
 * @property {string} stage
 * @property {{own: boolean, turn: string | null}[]} trustees
 * @property {string[]} waiting_for
 * @property {number} needed
 * @property {{trustee: string, dealer: string} | null} complaint
 *
 * @typedef {{text: string, k: number, names: string[]}} Fingerprint `text` stands for a key that any `k` of these trustees
 *   can use. Always show all three: if a server has added trustees of its own, everybody still sees the same text.
 */

/**
 * `openDuties` in ui/trustee/index.mjs, if the scheme has trustees. It gives the election or the meeting's list, and the
 * screen. Throws Error("stranger") for somebody who is no trustee of it.
 * @typedef {(page: {update: () => void, turn: () => void, learn: (area: string) => Promise<unknown>}, shown: Shown) =>
 *   Promise<{election: Shown, view: () => unknown}>} OpenDuties
 * @typedef {import("#api").Schemas["ElectionView"] & {scheme?: string}} Shown
 */

export {};
