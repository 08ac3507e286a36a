// @ts-check
// The client for a frontend of your own: sign in, cast a ballot, and know that it is recorded. See docs/reference/javascript.md.
//
// Every method throws Refused (decide by its `refusal`), NoAnswer (nothing was settled, so call it again), or Untrusted
// (the nodes contradict themselves, so tell the voter). A wrong argument throws a TypeError or RangeError that names it.

import { sha256 } from "../cryptography/sha256.mjs";
import { equal, hex } from "../format/bytes.mjs";
import { readCode } from "../format/codes.mjs";
import { parseFrame } from "../format/frame.mjs";
import { loadVoting } from "../scheme/voter.mjs";
import { Account, memory } from "./account.mjs";
import { marksOf } from "./answers.mjs";
import {
  baseUrls,
  eventOptions,
  idOf,
  requireFunction,
  requireGenesis,
  requireText,
  requireWhose,
} from "./arguments.mjs";
import { keptVote, provenElection, sealBallot, standingOf } from "./casting.mjs";
import { readAccepted } from "./changes.mjs";
import { followEvents } from "./events.mjs";
import { Log } from "./log.mjs";
import { LoginStore } from "./login-store.mjs";
import { NoAnswer, Refused, UnconfirmedRecovery, Untrusted } from "./nodes.mjs";
import { demand, Reader } from "./reader.mjs";
import { bestStore, lostRecordOf, lostVotes, memoryStore, partOf } from "./store.mjs";
import { holderOf } from "./voting-code.mjs";

export { NoAnswer, Refused, UnconfirmedRecovery, Untrusted };

/**
 * @typedef {(error?: Refused) => Promise<string>} AskCode Gives the code that was mailed just now. After a typo, it is
 *   called again with the refusal.
 * @typedef {{id: string, email: string, roles: string[]}} User
 * @typedef {(number | string)[][]} Answers One list for each question: see docs/reference/counting.md. Several
 *   votes are in ascending order, as in `[0, 0, 2]`, and party lists are numbered after the options.
 * @typedef {Answers[number] | string | Record<string, number | string>} Answer Such a list, or names: `"Pear"`,
 *   `["Pear", "Apple"]`, `{Pear: 5}` or `"+Written Name"`. Within a list, a written name needs no `+`.
 * @typedef {string | {id: string}} ElectionName An election's id, or an election that the client has returned.
 * @typedef {import("#api").Schemas["ElectionView"]} Election
 * @typedef {import("#api").Schemas["ElectionList"]["elections"][number]} ListedElection
 * @typedef {import("#api").Schemas["ElectorView"]} Voter
 * @typedef {import("#api").Schemas["ResultsView"]} Results
 *
 * @typedef {object} Options
 * @property {boolean} [keepLogin] The login survives a reload, and ends with the tab.
 * @property {true} [secondStepAgain] Always on: a lasting change calls `askSecondStep` again, if the last code is
 *   over five minutes old.
 * @property {string | string[]} [casts] Other addresses of the nodes, for ballots alone.
 * @property {string | Uint8Array} [genesis] The log's first entry as its operator publishes it: its hash in hex, or the
 *   file. Without it, the one that the nodes showed first.
 * @property {string[]} [acceptedRecoveries] The hashes that the operator published after recovering the cluster from one
 *   node. Never take them from a node's answer or from an error.
 *
 * @typedef {object} Recorded
 * @property {number} index The ballot's entry in the log.
 * @property {number} signers How many servers signed for it.
 * @property {number} servers
 * @property {boolean} alreadyCast An earlier ballot of this member counts, and the answers of this call were not used.
 * @property {string} [fingerprint] That of the ballot that counts. Only the mix-net has one.
 *
 * @typedef {object} SealedBallot A ballot that is only in memory. After `test` or `cast`, both throw.
 * @property {string} fingerprint Show it before the voter decides between the two.
 * @property {() => string} test Returns the text for a checker, which shows the answers. This ballot is never cast.
 * @property {() => Promise<Recorded>} cast Casts it, unless this browser has an earlier one. After NoAnswer, call `vote`.
 *
 * @typedef {object} Whose
 * @property {string} [voter] The id of one of the election's `voters`, for a proxy or a shared mailbox.
 * @property {string} [code] The member's voting code, where the election needs it beside another kind of sign-in.
 */

/** @param {number} status @param {string} refusal @param {string} detail */
const refused = (status, refusal, detail) => new Refused({ status, refusal, detail });

/** @type {Partial<Record<import("./casting.mjs").Standing, [string, string]>>} */
const CANNOT_VOTE = {
  represented: ["ProxyGiven", "this member has given a proxy"],
  on_paper: ["AlreadyIssued", "this member has voted on paper or by hand"],
  voted: ["AlreadyIssued", "this member has voted already"],
};

export class Ballot {
  /** @type {Account} The login and its requests, for routes that have no method here. */
  account;
  #device = bestStore("ballots");
  /** @type {Promise<Log> | null} */
  #log = null;
  /** @type {Map<string, Election>} The elections that this login has asked about. */
  #seen = new Map();
  /** @type {Kept<Record<string, Voter[]>>} Their voters, for as long as the login is kept. */
  #used;
  /** @type {Map<string, string>} The answers of ballots that are sealed and have no receipt yet. */
  #unsettled = new Map();

  /**
   * @param {string | string[]} nodes The server's address, with or without a final `/api`. Of several, the next is asked
   *   when one does not answer.
   * @param {Options} [options]
   */
  constructor(nodes, { casts = nodes, genesis, keepLogin = false, acceptedRecoveries = [] } = {}) {
    const urls = baseUrls("nodes", nodes);
    requireGenesis(genesis);
    this.account = new Account(urls, keepLogin ? new LoginStore(false, true, `ballot login at ${urls[0]}`) : memory());
    this.account.followsRollbacks = true;
    this.#used = keepLogin ? inTab(`ballot elections at ${urls[0]}`) : /** @type {Kept<any>} */ (memory());
    this.casts = Array.isArray(casts) && !casts.length ? urls : baseUrls("casts", casts);
    this.genesis = genesis || undefined;
    this.acceptedRecoveries = readAccepted(acceptedRecoveries);
  }

  /** Who is signed in. @returns {User | null} */
  get user() {
    return this.account.user;
  }

  /**
   * A new account with a password. Voters need none: `signIn` makes one by itself.
   * @param {string} email @param {string} password @param {AskCode} askCode
   * @returns {Promise<User>}
   */
  async register(email, password, askCode) {
    requireText({ email, password });
    requireFunction({ askCode });
    this.#beginLogin();
    const { challenge } = await this.account.post("/api/auth/register", { email, password });
    return enterCode(askCode, (code) => this.account.enter(challenge, code));
  }

  /**
   * Logs in with a password and a mailed code. This login has the account's roles.
   * @param {string} email @param {string} password @param {AskCode} askCode
   * @param {AskCode} [askSecondStep] Gives a code from the account's authenticator app, or a recovery code.
   * @returns {Promise<User>}
   */
  async login(email, password, askCode, askSecondStep) {
    requireText({ email, password });
    requireFunction({ askCode, ...(askSecondStep && { askSecondStep }) });
    this.#beginLogin();
    if (askSecondStep) this.account.askSecondStep = askSecondStep;
    const challenge = await this.account.askCodeWithPassword(email, password);
    return enterCode(askCode, (code) => this.account.enter(challenge, code));
  }

  /**
   * Signs in to vote, with a mailed code alone. This login has none of the account's roles.
   * @param {string} email @param {AskCode} askCode
   * @returns {Promise<User>}
   */
  async signIn(email, askCode) {
    requireText({ email });
    requireFunction({ askCode });
    this.#beginLogin();
    const challenge = await this.account.askCode(email);
    return enterCode(askCode, (code) => this.account.enterToVote(challenge, code));
  }

  /**
   * Signs in with the personal link of an invitation, and returns the id of its election.
   * @param {string} link The whole link, or its part from the `#` on.
   * @returns {Promise<string>}
   */
  async signInWithLink(link) {
    requireText({ link });
    this.#beginLogin();
    const [, election, secret] = link.match(/(?:#|%23)([\w-]{22})(?:\/|%2F)link(?:=|%3D)([\w-]+)/i) ?? [];
    if (!election) throw refused(422, "BadParameter", "this is not a personal link");
    this.account.useLink(election, secret);
    if (!(await this.account.accessToken())) throw refused(410, "LinkEnded", "this personal link has ended");
    return election;
  }

  /**
   * Signs in with the voting code of a letter, and returns the ids of its elections.
   * @param {string} code As the member typed it.
   * @returns {Promise<string[]>}
   */
  async signInWithCode(code) {
    requireText({ code });
    this.#beginLogin();
    const { places } = await this.account.signInWithCode(typedCode(code));
    return places.map((/** @type {{election: string}} */ { election }) => election);
  }

  /**
   * Ends the login. With `forget`, this browser also forgets the receipts of the elections that the login has used.
   * @param {{forget?: boolean}} [options]
   */
  async signOut({ forget = false } = {}) {
    for (const [id, voters] of forget ? Object.entries(this.#used.load() ?? {}) : []) {
      for (const member of voters) {
        const store = await this.#storeOf(member);
        // A ballot that is still on its way stays, because the vote would be lost with it.
        if ((await store.load(id))?.recorded) await store.remove(id);
        await store.remove(lostRecordOf(id));
      }
    }
    const leaving = this.account.leave();
    this.#forgetLogin();
    await leaving;
  }

  /**
   * The newest elections with this status whose roll has whoever is signed in.
   * @param {{status?: Election["status"]}} [options] @returns {Promise<ListedElection[]>}
   */
  async elections({ status = "open" } = {}) {
    return (await this.account.get(/** @type {const} */ (`/api/elections?role=voter&status=${status}`))).elections;
  }

  /**
   * An election with its questions. Its `voters` are the members for whom this login may vote.
   * @param {ElectionName} id @returns {Promise<Election>}
   */
  async election(id) {
    id = idOf(id);
    const shown = await this.account.get(/** @type {const} */ (`/api/elections/${id}`));
    this.#seen.set(id, shown);
    this.#used.save({ ...this.#used.load(), [id]: shown.voters ?? [] });
    return shown;
  }

  /**
   * Casts a ballot, and returns once a majority of the servers is proven to have recorded it. After NoAnswer, call it
   * again: the same ballot is sent. A vote that was cast stays as it is, and is sent again if a restore has lost it.
   * @param {ElectionName} id @param {Answer[]} answers @param {Whose} [whose]
   * @returns {Promise<Recorded>}
   */
  async vote(id, answers, whose = {}) {
    id = idOf(id);
    requireList(answers);
    return this.#vote(id, answers, whose);
  }

  /**
   * Encrypts a ballot of the mix-net, to be either tested or cast. Nothing is stored or sent.
   * @param {ElectionName} id @param {Answer[]} answers @param {Whose} [whose]
   * @returns {Promise<SealedBallot>}
   */
  async seal(id, answers, whose = {}) {
    id = idOf(id);
    requireList(answers);
    const { shown, member, code } = await this.#find(id, whose);
    requireOpen(shown, member, code);
    const tests = await testsOf(shown);
    const election = await provenElection(await this.#voterFor(shown, member, code), shown, member);
    const ballot = await tests.seal(election, marksOf(election.definition.questions, answers));
    const cast = async () => this.#vote(id, answers, { ...whose, voter: member.id }, ballot.release());
    return { fingerprint: ballot.fingerprint, test: ballot.test, cast };
  }

  /**
   * Returns the member's ballot of the mix-net as the log proves it, wherever it was cast, or null if there is none.
   * @param {ElectionName} id @param {Whose} [whose] @returns {Promise<Recorded | null>}
   */
  async recorded(id, whose = {}) {
    id = idOf(id);
    // Another device may have cast the ballot just now, at another node.
    const path = /** @type {const} */ (`/api/elections/${id}?consistency=linearizable`);
    const { shown, member, code } = await this.#find(id, whose, this.user ? await this.account.get(path) : undefined);
    const tests = await testsOf(shown);
    const log = await this.#openLog();
    const recorded = await tests.recorded(log, shown, member, code);
    if (!recorded) return null;
    const { signers, servers } = await log.signed(await log.reader.checkpoint());
    return { ...recorded, signers: signers.length, servers, alreadyCast: true };
  }

  /**
   * @param {string} id @param {Answer[]} answers @param {Whose} whose
   * @param {{ballot: Uint8Array}} [sealed] The ballot with these answers, if it has been sealed already.
   * @returns {Promise<Recorded>}
   */
  async #vote(id, answers, whose, sealed) {
    let { shown, member, code } = await this.#find(id, whose, this.#seen.get(id));
    // A sealed ballot is sent again without a request that names its voter.
    if (!(await keptVote(await this.#storeOf(member), shown))?.body) ({ shown, member } = await this.#find(id, whose));
    const [store, scheme] = [await this.#storeOf(member), await loadVoting(shown)];
    const voter = await this.#voterFor(shown, member, code);
    await this.#adoptEarlierVote(voter, shown, member);
    const kept = await keptVote(store, shown);
    if (kept?.recorded) {
      if (!(await voter.isLost(id))) return { ...kept.recorded, alreadyCast: true, ...fingerprintIn(scheme, kept) };
      await this.#prepareResend(voter, id, whose);
      return this.#vote(id, answers, whose, sealed);
    }

    const [standing, ballot, given] = [
      standingOf(member, kept, scheme, shown),
      `${id} ${member.id}`,
      JSON.stringify(answers),
    ];
    if (CANNOT_VOTE[standing]) throw refused(409, ...CANNOT_VOTE[standing]);
    if (standing !== "sealed") {
      requireOpen(shown, member, code);
      const election = await provenElection(voter, shown, member);
      const outcome = await sealBallot(voter, id, election, sealed ?? marksOf(election.definition.questions, answers));
      if (outcome === "elsewhere") throw refused(409, "AlreadyIssued", "this vote was begun on another device");
      if (outcome === "sealed") this.#unsettled.set(ballot, given);
    }
    const recorded = await voter.cast(id).catch(async (error) => {
      if (error.refusal !== "SignInToCast") throw error;
      await this.#prepareResend(voter, id, whose);
      return voter.cast(id);
    });
    const stored = await store.load(id);
    const alreadyCast = sealed ? !equal(stored.body, sealed.ballot) : this.#unsettled.get(ballot) !== given;
    this.#unsettled.delete(ballot);
    return { ...recorded, alreadyCast, ...fingerprintIn(scheme, stored) };
  }

  /** @param {Election} shown @param {Voter} member @param {string} code */
  async #voterFor(shown, member, code) {
    const { Voter } = await loadVoting(shown);
    const voter = new Voter(this.account, await this.#openLog(), await this.#storeOf(member), this.casts);
    return Object.assign(voter, { member: member.id, code });
  }

  /**
   * Prepares a ballot that a restore has lost, or that was sealed before one.
   * @param {any} voter @param {string} id @param {Whose} whose
   */
  async #prepareResend(voter, id, whose) {
    const { shown, member } = await this.#find(id, whose);
    if (!shown.eid || shown.status === "cancelled") throw notOpen(shown);
    const election = await provenElection(voter, shown, member);
    // The restore may have lost the opening too. Then the member votes anew.
    if (await voter.secrets(id)) await voter.prepareResend(election, member.credential_issued);
  }

  /**
   * The newest receipt of a vote that this login cast here, as the text of a file, even if a restore has lost the ballot.
   * With blind signatures, it shows the vote after the count.
   * @param {ElectionName} id @param {Whose} [whose] @returns {Promise<string>}
   */
  async receipt(id, whose = {}) {
    id = idOf(id);
    const found = this.user && (await this.#find(id, whose, this.#seen.get(id)));
    const earlier = await (await this.#device).load(id);
    const isOwn = !found || earlier?.castFor === found.member.id;
    const kept = (found && (await (await this.#storeOf(found.member)).load(id))) ?? (isOwn ? earlier : undefined);
    const text = kept?.receipt ? await receiptFile(kept) : found && (await this.lostReceipts(id, whose)).at(-1);
    if (!text) throw refused(404, "NoReceipt", "this browser has no receipt of this member's vote");
    return text;
  }

  /**
   * The receipts that `vote` has set aside to send a lost ballot again, the oldest first. They prove the loss.
   * @param {ElectionName} id @param {Whose} [whose] @returns {Promise<string[]>}
   */
  async lostReceipts(id, whose = {}) {
    id = idOf(id);
    const { member } = await this.#find(id, whose, this.#seen.get(id));
    return Promise.all((await lostVotes(await this.#storeOf(member), id)).map(receiptFile));
  }

  /** The count with every round, and what it decides. @param {ElectionName} id @returns {Promise<Results>} */
  async results(id) {
    return this.account.get(/** @type {const} */ (`/api/elections/${idOf(id)}/results`));
  }

  /**
   * The ledger's events from the index `from` on, once and in order, as the nodes list them. It waits for new ones and
   * reconnects by itself, until the loop is left or `signal` aborts. Their `fields` need a login.
   * @param {{from?: number, kinds?: string[], election?: ElectionName, signal?: AbortSignal}} [options]
   * @returns {AsyncGenerator<import("#api").Schemas["LedgerEvent"], void>}
   */
  events(options = {}) {
    return followEvents(this.account, eventOptions(options));
  }

  #beginLogin() {
    if (globalThis.isSecureContext === false)
      throw new Error("serve this page over HTTPS or from localhost: elsewhere, browsers offer no cryptography");
    this.#forgetLogin();
  }

  #forgetLogin() {
    this.account.keep.save(null);
    this.#seen.clear();
    this.#used.save(null);
    this.#unsettled.clear();
  }

  /**
   * @param {string} id @param {Whose} whose @param {Election} [known]
   * @returns {Promise<{shown: Election, member: Voter, code: string}>}
   */
  async #find(id, whose, known) {
    requireWhose(whose);
    const { voter, code: typed } = whose;
    if (!this.user) throw refused(401, "NotAuthenticated", "sign in first");
    const shown = known ?? (await this.election(id));
    const [code, voters] = [typed ? typedCode(typed) : (this.account.keep.load()?.code ?? ""), shown.voters ?? []];
    const wanted = voter ?? (code ? await holderOf(code, voters) : undefined);
    const own = voters.filter(({ as_proxy: isProxy }) => !isProxy);
    const matching = wanted ? voters.filter((member) => member.id === wanted) : own;
    if (!matching.length && known) return this.#find(id, whose);
    if (!matching.length) throw refused(403, "NotOnRoll", "this login cannot vote for this member");
    if (matching.length > 1) throw refused(409, "WhoseVote", "several members share this address: name one as `voter`");
    return { shown, member: matching[0], code };
  }

  /** Each member has a part of the browser's store. So has each proxy, which its giver cannot read. @param {Voter} member */
  async #storeOf({ id, as_proxy: isProxy }) {
    return partOf(await this.#device, `${isProxy ? "by proxy for" : "of"} ${id}`);
  }

  /**
   * Version 0.3.0 kept one vote for each election, whoever cast it. It moves to the member once it is known to be theirs.
   * @param {any} voter @param {Election} shown @param {Voter} member
   */
  async #adoptEarlierVote(voter, shown, member) {
    const [device, store] = [await this.#device, voter.store];
    const earlier = await keptVote(device, shown);
    if (!earlier || (await store.load(shown.id))) return;
    let isOwn = earlier.castFor === member.id;
    if (!earlier.castFor && member.credential_issued && shown.status === "open") {
      // A credential is given again only for the request that it was issued to.
      const trial = memoryStore();
      await trial.save(shown.id, { ...earlier, credential: undefined, voter: undefined });
      Object.assign(voter, { store: trial, leavesCopy: false });
      isOwn = await voter.reserve(await provenElection(voter, shown, member));
      voter.store = store;
    }
    if (!isOwn) return;
    await store.save(shown.id, { ...earlier, ...(earlier.voter && { voter: this.user?.id }) });
    await device.remove(shown.id);
  }

  #openLog() {
    const { account, genesis, acceptedRecoveries } = this;
    this.#log ??= this.#device
      .then(async (store) => {
        const file = typeof genesis === "string" ? await genesisFileOf(account, genesis) : genesis;
        return Log.open(account.nodes, file, store, account, { acceptedRecoveries });
      })
      .catch((error) => {
        this.#log = null;
        throw error;
      });
    return this.#log;
  }
}

/** @param {any} kept */
const receiptFile = async (kept) => (await loadVoting(null, kept)).receiptFile(kept);

/** Fetches the genesis file that has this hash. Throws Untrusted. @param {Account} account @param {string} hash */
async function genesisFileOf(account, hash) {
  const file = await new Reader(account.nodes, account).genesis();
  const [header] = parseFrame("genesis-file", file, 2);
  const shownHash = hex(sha256(header));
  demand(shownHash === hash.toLowerCase(), `the node has another log: its genesis is ${shownHash}`);
  return file;
}

/** @template T @typedef {{load: () => T | null, save: (value: T | null) => void}} Kept */

/**
 * A value in the tab's `sessionStorage`, or only in memory where the browser stores nothing.
 * @param {string} name @returns {Kept<any>}
 */
function inTab(name) {
  const copy = memory();
  try {
    copy.save(JSON.parse(sessionStorage.getItem(name) ?? "null"));
  } catch {
    // There is nothing to go on with.
  }
  return {
    load: copy.load,
    save(value) {
      copy.save(value);
      try {
        sessionStorage.removeItem(name);
        if (value) sessionStorage.setItem(name, JSON.stringify(value));
      } catch {
        // The copy lasts until the page is left.
      }
    },
  };
}

/** @param {string} typed */
function typedCode(typed) {
  try {
    return readCode(typed);
  } catch {
    throw refused(422, "UnknownCode", "this is not a voting code: check it for a typing mistake");
  }
}

/** @param {unknown} answers */
function requireList(answers) {
  if (answers && !Array.isArray(answers))
    throw new RangeError("answers: give a list with one answer for each question");
}

/** Refuses before anything is sealed. @param {Election} shown @param {Voter} member @param {string} code */
function requireOpen(shown, member, code) {
  if (shown.status !== "open" || shown.after_restore === "paused") throw notOpen(shown);
  if (member.key && !code) throw refused(403, "CodeNeeded", "this member needs the voting code");
}

/** @param {Election} shown */
async function testsOf(shown) {
  const { loadTests } = await loadVoting(shown);
  if (loadTests) return loadTests();
  throw new RangeError(
    "this election's ballots have no fingerprint, and cannot be tested: only those of the mix-net can",
  );
}

/** @param {import("../../schemes/interface.mjs").SchemeVoting} scheme @param {any} kept */
const fingerprintIn = ({ fingerprintOf }, kept) => fingerprintOf && { fingerprint: fingerprintOf(kept) };

/** @param {Election} election */
function notOpen({ status }) {
  if (status === "cancelled") return refused(410, "ElectionCancelled", "the election was cancelled");
  if (status === "open") return refused(409, "ElectionPaused", "the organiser has not resumed the election yet");
  const isOver = ["closed", "published", "tallied"].includes(status);
  return refused(isOver ? 410 : 409, isOver ? "ElectionClosed" : "ElectionNotOpen", `the election is ${status}`);
}

/**
 * Asks for the mailed code until it is right. A program that repeats a wrong one gets the refusal, and keeps its tries.
 * @param {AskCode} askCode @param {(code: string) => Promise<User>} enter
 */
async function enterCode(askCode, enter) {
  let code = await askCode();
  for (;;) {
    try {
      return await enter(code);
    } catch (error) {
      const isTypo = error instanceof Refused && ["WrongCode", "MalformedBody"].includes(error.refusal ?? "");
      const correction = isTypo && code && (await askCode(error));
      if (!correction || correction === code) throw error;
      code = correction;
    }
  }
}
