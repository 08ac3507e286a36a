// What a page says to the nodes, and how it hears them (docs/reference/api.md).

/** A node's final word. Decide by `refusal`, a fixed name; the message is for people. */
export class Refused extends Error {
  /** Whether the request named an entry that the log no longer has, as after a restore from a backup. */
  isRollback = false;

  /**
   * @param {{status?: number, refusal?: string, detail?: string, election?: string, cause?: string,
   *   values?: Record<string, number | string | string[]>, field?: string}} problem
   */
  constructor({ status, refusal, detail, election, cause = "", values = {}, field = "" }) {
    super(detail);
    this.status = status;
    this.refusal = refusal;
    /** Which of the refusal's causes it was, if it has several. */
    this.cause = cause;
    this.values = values;
    /** A JSON Pointer into the draft or the request. */
    this.field = field;
    /** That of a voting code which has ended, or is for another one. */
    this.election = election;
  }
}

/** Nothing was settled: what was asked may be done or not. The same request may go to any node, again and again. */
export class NoAnswer extends Error {
  /** Whether the connection failed. Otherwise a node took too long, or could not help. */
  isOffline = false;

  /** @param {number} waitS Seconds to wait before asking again; 0 where nobody said. */
  constructor(message, waitS = 0) {
    super(message);
    this.waitS = waitS;
  }
}

/** Throws the NoAnswer for a transfer that has failed or run out of time. @param {Error} error @returns {never} */
export function failTransfer({ name, message }) {
  throw Object.assign(new NoAnswer(message), { isOffline: !["AbortError", "TimeoutError"].includes(name) });
}

/** The nodes show what cannot be, or what they cannot prove. Stop, and tell the voter. */
export class Untrusted extends Error {
  name = "Untrusted";
}

/** A node says that it went on alone after the majority was lost. Only the operator can confirm that. */
export class UnconfirmedRecovery extends Untrusted {
  /** @param {number} index @param {string} hash That of the entry, to compare with the one that the operator published. */
  constructor(index, hash) {
    super(`the cluster was recovered at entry ${index}: accept its hash, ${hash}, only if the operator published it`);
    this.index = index;
    this.hash = hash;
  }
}

/** Tells whether the nodes have failed a check. A recovery only awaits the operator's word. @param {unknown} error */
export const isFailedCheck = (error) => error instanceof Untrusted && !(error instanceof UnconfirmedRecovery);

/**
 * Nothing goes along that the page did not write: no cookie, and not the page's own address.
 * @type {RequestInit}
 */
export const ALONE = { credentials: "omit", referrerPolicy: "no-referrer" };

const PATIENCE_MS = 15_000;
/** When a whole hall arrives, requests queue: 30 seconds at most for the database, and longer to sign in. */
const DATABASE_QUEUE_MS = 45_000;
const SIGN_IN_QUEUE_MS = 120_000;
const LONGEST_PAUSE_S = 10;

/** A signal that aborts after this time. Safari has `AbortSignal.timeout` only from version 16. @param {number} ms */
export function timeLimit(ms) {
  const controller = new AbortController();
  /** @type {any} */
  const timer = setTimeout(() => controller.abort(), ms);
  timer.unref?.(); // Node.js would wait for it before exiting.
  return controller.signal;
}

/**
 * Has the event "detour" whenever one node did not answer and another did, and "rollback" whenever the log no longer has
 * an entry that was seen, as after a restore from a backup.
 */
export const network = new EventTarget();

/**
 * One request to the first of `nodes` (addresses; "" is the page's own) that answers. Throws Refused, NoAnswer.
 * @param {string[]} nodes
 * @param {string} path
 * @param {RequestInit} [options]
 * @param {number} [limitMs] How long each node may take.
 */
export async function send(nodes, path, options = {}, limitMs = PATIENCE_MS) {
  let failure;
  for (const node of nodes) {
    try {
      const response = await sendTo(node, path, options, limitMs);
      if (failure) network.dispatchEvent(new Event("detour"));
      return response;
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error;
      failure = failure && (failure.waitS || error.isOffline) ? failure : error;
    }
  }
  throw failure;
}

/**
 * As `send`, for a request that somebody waits for. It keeps its place in a busy node's queue, and obeys a short
 * Retry-After. The nodes share the time limit, so that one which is silent does not hold up the others for long.
 * @param {string[]} nodes
 * @param {string} path
 * @param {RequestInit} [options]
 */
export async function sendPatiently(nodes, path, options = {}) {
  const isSignIn = options.method === "POST" && path.startsWith("/api/auth/");
  const limitMs = Math.max(PATIENCE_MS, (isSignIn ? SIGN_IN_QUEUE_MS : DATABASE_QUEUE_MS) / nodes.length);
  let refusedAt;
  for (let attempt = 1; ; attempt++) {
    try {
      return await send(nodes, path, options, limitMs);
    } catch (error) {
      const waitS = error instanceof NoAnswer ? error.waitS : 0;
      refusedAt ??= Date.now();
      // A node names one second for any failure, which may last, and more when its queue is full.
      const hasWaitedEnough = Date.now() - refusedAt > (waitS > 1 ? SIGN_IN_QUEUE_MS : PATIENCE_MS);
      if (!waitS || waitS > LONGEST_PAUSE_S || hasWaitedEnough) throw error;
      await new Promise((done) => setTimeout(done, 1000 * Math.max(waitS, attempt) * (1 + Math.random() / 2)));
    }
  }
}

/**
 * Opens the connection for a later request with these headers, and has the browser remember its preflight.
 * The page's own node needs neither. Nobody waits for this, and it may fail.
 * @param {string} node @param {string} path @param {Record<string, string>} headers
 */
export function preconnect(node, path, headers) {
  if (node)
    fetch(node + path, { ...ALONE, method: "OPTIONS", headers, signal: timeLimit(PATIENCE_MS) }).catch(() => {});
}

/** Reads the `Ledger-Index` of a request or a response. It is NaN if there is none. @param {{headers?: HeadersInit}} message */
const ledgerIndex = ({ headers }) => Number(new Headers(headers).get("Ledger-Index") ?? Number.NaN);

async function sendTo(node, path, options, limitMs) {
  let response;
  try {
    response = await fetch(node + path, { ...ALONE, signal: timeLimit(limitMs), ...options });
  } catch (error) {
    failTransfer(error);
  }
  if (response.ok || response.status === 304) return withCheckedBody(response);
  const problem = await response.json().catch(() => ({})); // From something in between, it may be anything.
  if (response.status >= 500 || [408, 429].includes(response.status)) {
    throw new NoAnswer(problem.detail ?? `status ${response.status}`, Number(response.headers.get("Retry-After")));
  }
  const isRollback = problem.refusal === "BadRange" && ledgerIndex(options) > ledgerIndex(response);
  if (isRollback) network.dispatchEvent(new Event("rollback"));
  const election = response.headers.get("Ballot-Election") ?? undefined;
  throw Object.assign(new Refused({ status: response.status, refusal: "", election, ...problem }), { isRollback });
}

/**
 * Reads server-sent events as the nodes write them, and yields those that arrive together. Throws NoAnswer.
 * @param {Response} response @returns {AsyncGenerator<{id?: string, event?: string, data?: string}[], void>}
 */
export async function* serverSentEvents(response) {
  const reader = response.body.getReader();
  const decoder = new TextDecoder();
  let rest = "";
  for (;;) {
    const { done, value } = await reader.read().catch(failTransfer);
    if (done) return;
    const blocks = (rest + decoder.decode(value, { stream: true })).split("\n\n");
    rest = blocks.pop();
    yield blocks.map((block) => Object.fromEntries(block.split("\n").map((line) => line.split(/: (.*)/s))));
  }
}

/** An answer that breaks off or times out after its headers is no answer either. @param {Response} response */
function withCheckedBody(response) {
  for (const method of ["text", "arrayBuffer", "blob"]) {
    const read = response[method];
    response[method] = () => read.call(response).catch(failTransfer);
  }
  response.json = () => jsonOf(response);
  return response;
}

/** Reads the body, and returns null for a success that has none. Throws NoAnswer. @param {Response} response */
async function jsonOf(response) {
  const text = await response.text();
  try {
    return !text && response.ok && response.status !== 200 ? null : JSON.parse(text);
  } catch (error) {
    throw new NoAnswer(error.message);
  }
}
