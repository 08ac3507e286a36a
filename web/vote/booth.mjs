// What the booth knows and does. Each screen shows it; "recorded" is true only of a verified receipt.

import { NoAnswer, Refused } from "../protocol/nodes.mjs";
import { api, casting, explain } from "../ui/api.mjs";
import { t } from "../ui/i18n.mjs";

const WAITS_S = [1, 2, 4, 8, 15];

/** What is needed only once somebody signs in: it comes while they type. */
const loadProtocol = () => import("./protocol.mjs");

/** @typedef {import("./answers.mjs").Marks} Marks */
/** @typedef {"loading" | "welcome" | "choose" | "review" | "sending" | "recorded" | "counted" | "elsewhere" | "stopped"} Screen */

export class Booth {
  /** @type {Screen} */
  screen = "loading";
  /** What the API shows of the election; null until somebody may see it. */
  shown = null;
  /** The definition, as the voter's ballot goes by it. */
  definition = null;
  /** @type {Marks[]} */
  marks = [];
  /** @type {Record<number, string>} By question. */
  errors = {};
  /** What went wrong, in words. */
  problem = "";
  /** @type {{signers: number, servers: number} | null} */
  recorded = null;
  /** Whether another tab had sent a vote before this one could. */
  wasSealed = false;
  /** Whether this browser keeps the vote when it is closed. */
  lasts = true;
  isOffline = false;
  isBusy = false;
  isForgotten = false;
  /** Whether the vote was there when the page was opened: then somebody else may be reading. */
  wasThere = false;
  isCopied = false;
  /** Who signed in. */
  email = "";
  /** @type {{answers: any[][] | null} | null} The ballot as the published count opens it. */
  counted = null;
  /** @type {import("../protocol/store.mjs").Store} */
  store;
  /** What `protocol.mjs` gives, from the first screen on that shows a ballot. */
  kit = null;
  #protocol = null;
  #credential = null;

  /**
   * @param {{update: () => void, turn: () => void}} page
   * @param {string} id The election's.
   * @param {string} [code] Of a private link: goes on with what another device began.
   */
  constructor(page, id, code = "") {
    this.page = page;
    this.id = id;
    this.code = code;
  }

  /** Goes on where the voter was, also after a closed tab. `asked`: what the API shows of the election. */
  async start(store = this.store, asked = api.get(`/api/elections/${this.id}`)) {
    this.store = store;
    this.lasts = this.store.lasts;
    const [secrets] = await Promise.all([this.store.load(this.id), this.#look(asked)]);
    this.wasThere = secrets?.recorded !== undefined;
    if (this.wasThere) return this.#isRecorded(secrets.recorded);
    if (secrets?.body) return this.send();
    if (secrets?.credential) return this.#choose(secrets.definition);
    this.show("welcome");
    this.#prepare().catch(() => {}); // Whoever needs it tries again, and tells.
  }

  /** Everything slow begins while the voter reads. */
  async #prepare() {
    const { BALLOT_BITS, makeAhead } = await loadProtocol();
    makeAhead(BALLOT_BITS);
    const voter = await this.#voter();
    // Where strangers may see the election, its proof is here before they are voters.
    if (this.shown?.opened_at) await voter.log.entry(this.shown.opened_at);
  }

  async #look(asked) {
    try {
      this.shown = await asked;
    } catch (error) {
      if (error instanceof Refused && error.status === 404) this.problem = explain(error).text;
    }
  }

  #voter() {
    this.#protocol ??= loadProtocol()
      .then((protocol) => protocol.voter(api, this.store, casting))
      .catch((error) => {
        this.#protocol = null; // The next who asks tries again.
        throw error;
      });
    return this.#protocol;
  }

  /** Somebody signed in: are they invited, is it open, did they begin elsewhere? Throws what `explain` has words for. */
  async signedIn() {
    this.shown = await api.get(`/api/elections/${this.id}`);
    const { status, on_roll: isInvited, credential_issued: hasBegun } = this.shown;
    const kept = await this.store.load(this.id);
    if (!isInvited || status !== "open") return this.show("stopped");
    if (hasBegun && !kept && !this.code) return this.show("elsewhere");
    const voter = await this.#voter();
    this.election = await voter.believe(this.id, this.shown);
    if (hasBegun && !kept && !(await this.#resume(voter))) return this.show("elsewhere");
    await this.#choose(this.election.data);
  }

  async #resume(voter) {
    try {
      await voter.resume(this.election, this.code);
      return true;
    } catch (error) {
      if (error instanceof NoAnswer) throw error;
      this.problem = t("vote.private.wrong");
      return false;
    }
  }

  /** Copies the link with which another device can finish this vote; it is only asked for before the cast. */
  async copyLink() {
    await this.#ask();
    const { code } = await this.store.load(this.id);
    await navigator.clipboard.writeText(new URL(`/vote/#${this.id}/${code}`, document.baseURI).href);
    this.isCopied = true;
  }

  async #choose(definition) {
    this.kit = await loadProtocol();
    this.definition = this.kit.readDefinition(definition);
    this.marks = this.definition.questions.map(this.kit.unmarked);
    this.show("choose");
  }

  mark(number, marks) {
    this.marks[number] = marks;
    delete this.errors[number];
    this.page.update();
  }

  /** Takes a name written in; false where there is no room for it. */
  write(number, name) {
    const marks = this.kit.written(this.definition.questions[number], this.marks[number], name, this.kit.normalForm);
    if (marks) this.mark(number, marks);
    else this.errors[number] = t("vote.add.full");
    this.page.update();
    return marks !== null;
  }

  /** Back to a question that was answered. */
  change(number) {
    this.show("choose");
    document.getElementById(`question-${number}`).scrollIntoView();
  }

  /** On to the review, or to the first question without an answer. */
  review() {
    const open = [...this.marks.keys()].filter((number) => !this.kit.isAnswered(this.marks[number]));
    this.errors = Object.fromEntries(open.map((number) => [number, t("vote.unanswered")]));
    if (open.length) {
      this.page.update();
      document.getElementById(`question-${open[0]}`).focus();
      return;
    }
    this.show("review");
    this.#ask().catch(() => {}); // Told when the vote is cast.
  }

  /** The credential, asked for while the voter reads the review: late, so that nobody begins a vote by only looking. */
  #ask() {
    this.#credential ??= this.#askCredential().catch((error) => {
      this.#credential = null;
      throw error;
    });
    return this.#credential;
  }

  async #askCredential() {
    if (!this.election) return; // It was there already when the page was opened.
    const voter = await this.#voter();
    await voter.askCredential(this.election);
  }

  async cast() {
    if (this.screen !== "review" || this.isBusy) return;
    this.isBusy = true;
    this.problem = "";
    this.page.update();
    try {
      await this.#ask();
      const given = this.definition.questions.map((question, number) =>
        this.kit.answerOf(question, this.marks[number], this.kit.normalForm),
      );
      this.wasSealed = !(await (await this.#voter()).fillIn(this.id, given));
    } catch (error) {
      this.isBusy = false;
      if (error instanceof Refused && error.refusal === "AlreadyIssued") return this.show("elsewhere");
      this.problem = explain(error).text;
      return this.page.update();
    }
    this.isBusy = false;
    return this.send();
  }

  /** Sends the same bytes to one node after the other, until one says for good what became of them. */
  async send() {
    this.show("sending");
    for (let attempt = 0; this.screen === "sending"; attempt++) {
      try {
        const recorded = await (await this.#voter()).cast(this.id);
        return this.#isRecorded(recorded);
      } catch (error) {
        if (!mayPass(error)) return this.#stop(error);
        this.isOffline = true;
        this.page.update();
        await online(Math.max(error.waitS ?? 0, WAITS_S[Math.min(attempt, WAITS_S.length - 1)]));
      }
    }
  }

  /** What a button does: one thing at a time, and what goes wrong is said. */
  async try(work) {
    if (this.isBusy) return;
    [this.isBusy, this.problem] = [true, ""];
    this.page.update();
    await work().catch((error) => (this.problem = explain(error).text));
    this.isBusy = false;
    this.page.update();
  }

  /** Looks its own ballot up in what was published with the count. */
  async showCounted() {
    this.kit = await loadProtocol();
    const secrets = await this.store.load(this.id);
    const from = this.shown?.published_at ?? secrets.recorded.index;
    const { log } = await this.#voter();
    this.definition = this.kit.readDefinition(secrets.definition);
    this.counted = { answers: await this.kit.countedAnswers(log, this.id, secrets, from) };
    this.show("counted");
  }

  async saveReceipt() {
    const { receiptFile, saveFile } = await loadProtocol();
    saveFile(`receipt-${this.id}.json`, receiptFile(await this.store.load(this.id)));
  }

  async saveVotingFile() {
    await this.#ask();
    const { saveFile, votingFile } = await loadProtocol();
    saveFile(`voting-file-${this.id}.json`, votingFile(await this.store.load(this.id)));
  }

  /** Goes on with what was begun in another browser. */
  async openFile() {
    const { pickFile, readFile } = await loadProtocol();
    const text = await pickFile();
    try {
      const election = await (await this.#voter()).believe(this.id);
      await this.store.save(this.id, await readFile(text, election));
    } catch (error) {
      this.problem = error.name === "WalletError" ? t("vote.file.wrong") : explain(error).text;
      return this.page.update();
    }
    this.problem = "";
    return this.start();
  }

  /** Removes what is kept of the vote, for a device that others use too. */
  async forget() {
    await this.store.remove(this.id);
    await api.leave().catch(() => {});
    this.isForgotten = true;
    this.page.turn();
  }

  #isRecorded(recorded) {
    [this.recorded, this.problem] = [recorded, ""];
    this.marks = [];
    this.show("recorded");
  }

  #stop(error) {
    this.problem = explain(error).text;
    this.show("stopped");
  }

  /** @param {Screen} screen */
  show(screen) {
    const isBack = screen === this.screen;
    this.screen = screen;
    if (!isBack && ["choose", "review"].includes(screen)) history.pushState({ screen }, "");
    this.page.turn();
  }

  /** The browser's Back leads to the choices as long as nothing is sent, and never out of a vote that is. */
  back(state) {
    const isOpen = ["choose", "review"].includes(this.screen) && !this.isBusy;
    if (!isOpen || !["choose", "review"].includes(state?.screen)) return;
    this.screen = state.screen;
    this.page.turn();
  }
}

/**
 * Whether the same bytes may still get through: no answer, or a module of the page that did not load.
 * @returns {error is NoAnswer}
 */
const mayPass = (error) => error instanceof NoAnswer || error instanceof TypeError;

/** After some seconds, or as soon as the browser finds the network again. */
const online = (seconds) =>
  new Promise((resolve) => {
    setTimeout(resolve, 1000 * seconds);
    addEventListener("online", resolve, { once: true });
  });
