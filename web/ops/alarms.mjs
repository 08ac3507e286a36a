// What is wrong with a cluster, from what its nodes say: the same bounds as in deploy/prometheus/alerts.yml.

const MOST_BEHIND = 1000;
const MOST_OFFSET_US = 500_000;
const LEAST_FREE = 0.15;
const MOST_OF_REDIS = 0.8;
/** A job that fails is tried again at least once a minute. */
const JOB_FAILURE_SHOWN_S = 120;

/**
 * @typedef {object} Seen What one node says of itself; `away` when it says nothing.
 * @property {number} number
 * @property {boolean} away
 * @property {string} [role]
 * @property {string} [fault] What it told another node. With a damaged or empty disk, it may not answer this page.
 * @property {import("#api").Schemas["MemberSummary"]} [summary] The rest of what it told that node.
 * @property {any} ledger What its ledger process says. Null also if only another node has told of it.
 * @property {any} locks
 * @property {Map<string, number>} figures Its metrics, by name; empty where a gateway hides them.
 */

/**
 * [name, node] of each alarm, the gravest first; node 0 stands for the whole cluster.
 * @param {Seen[]} nodes
 * @returns {[string, number][]}
 */
export function alarmsOf(nodes) {
  const there = nodes.filter(({ ledger }) => ledger);
  const whole = WHOLE.filter(([, isSo]) => isSo(nodes)).map(([name]) => [name, 0]);
  const faults = nodes.filter(ownFault).map((node) => [ownFault(node), node.number]);
  const own = there.flatMap((node) => OWN.filter(([, isSo]) => isSo(node, there)).map(([name]) => [name, node.number]));
  return /** @type {[string, number][]} */ ([...whole, ...faults, ...own]);
}

/** Returns a node's fault, unless it is a fork, which concerns the whole cluster. @param {Seen} node */
export function ownFault({ away, fault }) {
  if (fault && fault !== "forked") return fault;
  return away ? "away" : undefined;
}

/**
 * Adds what each node told the one that was asked about the cluster.
 * @param {Seen[]} nodes @param {import("#api").Schemas["MemberSummary"][]} members
 * @returns {Seen[]}
 */
export const withSummaries = (nodes, members) =>
  nodes.map((node) => {
    const summary = members.find((member) => member.node === node.number);
    const fault = summary?.fault ?? undefined;
    return summary?.role ? { ...node, fault, role: summary.role, summary } : { ...node, fault };
  });

/**
 * Every member of a cluster behind one gateway, which chooses the node that answers. For a node that it did not choose,
 * another node's word has to do.
 * @param {Seen[]} answers
 * @param {{node: number, leader: number, voters: number[], learners: number[], connected: number[]}} cluster
 * @returns {Seen[]}
 */
export function membersOf(answers, { node, leader, voters, learners, connected }) {
  /** @param {number} number */
  const secondHand = (number) => {
    const away = number !== node && !connected.includes(number);
    const role = number === leader ? "leader" : "follower";
    return { number, away, role: away ? undefined : role, ledger: null, locks: null, figures: new Map() };
  };
  return [...voters, ...learners]
    .sort((a, b) => a - b)
    .map((number) => answers.find((answer) => answer.number === number) ?? secondHand(number));
}

/** @param {Seen} node */
const figure = ({ figures }, name, otherwise) => figures?.get(name) ?? otherwise;

/** @type {[string, (nodes: Seen[]) => boolean][]} */
const WHOLE = [
  ["leaderless", (nodes) => !nodes.some(({ role }) => role === "leader")],
  ["forked", (nodes) => nodes.some(({ fault }) => fault === "forked")],
  ["disputed", (nodes) => nodes.some((node) => figure(node, "ballot_elections_disputed", 0) > 0)],
  ["redisfull", (nodes) => nodes.some(({ locks }) => locks?.filled > MOST_OF_REDIS)],
];

/** @type {[string, (node: Seen, nodes: Seen[]) => boolean][]} */
const OWN = [
  ["outside", ({ ledger }) => !ledger.member],
  ["behind", ({ ledger }, nodes) => newest(nodes) - ledger.applied > MOST_BEHIND],
  ["unsigned", ({ ledger }) => ledger.applied - ledger.checkpoint > MOST_BEHIND],
  ["clock", (node) => isUnsynchronised(node) || Math.abs(offset(node)) > MOST_OFFSET_US],
  ["redis", ({ locks }) => locks.failing],
  [
    "disk",
    (node) =>
      figure(node, "ballot_ledger_disk_free_bytes", 1) / figure(node, "ballot_ledger_disk_size_bytes", 1) < LEAST_FREE,
  ],
  ["job", (node) => node.ledger.clock.now_us / 1e6 - lastJobFailure(node) < JOB_FAILURE_SHOWN_S],
];

/** @param {Seen} node */
const lastJobFailure = (node) => figure(node, "ballot_ledger_duty_last_failure_timestamp_seconds", 0);

const newest = (nodes) => Math.max(...nodes.map(({ ledger }) => ledger.commit));

/** A node without a leader may only lack the peers to agree with. @param {Seen} node */
const isUnsynchronised = ({ ledger }) => Boolean(ledger.leader) && !ledger.clock.synchronised;

/** How far the time that the nodes agreed on is ahead of this node's own clock, in microseconds. */
const offset = ({ ledger }) => ledger.clock.correction_us;

/** Writes a node's offset in milliseconds, with one decimal. */
export function offsetText(node, locale) {
  const milliseconds = Math.round(offset(node) / 100) / 10 || 0; // Rounding can give -0, which is written with its sign.
  return `${milliseconds.toLocaleString(locale)}\u00a0ms`;
}

/** Figures of the Prometheus text format by name, labels and all. */
export function readFigures(text) {
  const lines = text.split("\n").filter((line) => line && !line.startsWith("#"));
  return new Map(
    lines.map((line) => [line.slice(0, line.lastIndexOf(" ")), Number(line.slice(line.lastIndexOf(" ") + 1))]),
  );
}
