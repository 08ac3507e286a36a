// What the booth knows and does. Each screen shows it; "recorded" is true only of a verified receipt.

import { anonymous, isOutsider, isStranger, readStatus } from "../lib/client/account.mjs";
import { NoAnswer, Refused } from "../lib/client/nodes.mjs";
import { alone, lostRecordOf, lostVotes, partOf } from "../lib/client/store.mjs";
import { TRUSTEE_SCHEME } from "../lib/scheme/name.mjs";
import { api, casting, explain, isFailedCheck, isSignedOut, recoverFrom } from "../ui/api.mjs";
import { t } from "../ui/i18n.mjs";
import { loadChoices } from "./choices.mjs";
import { loadProtocol, newestCorrection, Paper } from "./paper.mjs";
import { hasBegun, isClosed, isPaused } from "./screens.mjs";

export class Booth extends Paper {
  /** Whether the marks are on their way into a ballot, and must not change. */
  #isCasting = false;
  /** From the tap on "Cast my vote" until the ballot is sealed. */
  #isPressed = false;
  /** The newest correction that the page has read, as opposed to those that `shown` only names. */
  #correctedAt = 0;
  /** The `eid` and `definition` of a vote that was already reserved when the page was opened. */
  #reserved = null;
  /** Whether the voter signs in only to look for the ballot in the count, which a server for members asks for. */
  wantsCount = false;
  isForgotten = false;
  /** Whether the vote was there when the page was opened: then somebody else may be reading. */
  wasThere = false;
  /** What the device keeps of this voter's ballots that a restore has lost, each with its receipt. */
  lostVotes = [];
  /** The lost ballot that the voter has agreed to send again. Whoever signs in next may have another. */
  #ballotToResend = "";
  /** Whether this device began a vote that it can no longer finish. */
  isLeftUnsent = false;
  /** @type {import("./devices.mjs").PrivateLink | null} Once the voter has asked for it. */
  link = null;
  /** Who signed in. */
  email = "";
  /** @type {import("./letter.mjs").LetterDoor | null} Only in an election with voting codes. */
  door = null;
  /** @type {import("./letter.mjs").Letter | null} Once a voting code has signed in. */
  letter = null;
  /** @type {{answers: any[][] | null} | null} The ballot as the published count opens it. */
  counted = null;
  /** Whether the count has this ballot, where it cannot be opened. */
  isIncluded = false;
  /** @type {import("./proxy.mjs").Proxies | null} Only in an election that allows them. */
  proxies = null;
  /** @type {import("./testing.mjs").BallotTesting | null} Only where a ballot can be tested. */
  testing = null;
  /** By scheme, which may be guessed wrongly until the voter may see the election. */
  #voters = new Map();
  /** All that the device keeps. `store` may be one member's part of it. */
  #device;
  /** The part of it for the voting code that signed in. */
  #part = null;
  /** The part of it for the member who signed in, if the login has only one: see `#findStoreOf`. */
  #memberStore = null;

  /**
   * @param {import("../ui/page.mjs").Page} page
   * @param {string} id The election's.
   * @param {string | undefined} code Of a private link: goes on with what another device began.
   * @param {() => void} startOver Asks anew who is there.
   */
  constructor(page, id, code, startOver) {
    super(page, id, startOver);
    this.page = page;
    this.code = code;
    // Whoever has signed in here goes on after that reload: see `start`.
    addEventListener("beforerecovery", () => {
      if (this.email) history.replaceState({ screen: "welcome", ...history.state }, "");
    });
  }

  /** Takes what this browser keeps, and what the API shows of the election. */
  async look(store, asked) {
    this.store = this.#device = store;
    try {
      this.shown = await asked;
    } catch (error) {
      if (error instanceof Refused && error.status === 404) this.shown = { status: "draft" }; // Or none at all.
    }
    await this.#allowProxies().catch(() => {}); // The sign-in tries again, and tells.
  }

  async #allowProxies() {
    if (!this.shown?.proxies || this.proxies) return;
    this.proxies = await (await import("./proxy.mjs")).Proxies.open(this.page, this.id, this, () => this.signedIn());
  }

  /** Whether there is a reason to sign in. A proxy can be given before voting begins. */
  get #isDue() {
    if (isPaused(this.shown)) return false;
    return this.shown.status === "open" || (this.shown.status === "scheduled" && this.proxies !== null);
  }

  /** Whether a node says that the election went on after a restore. */
  get isResumed() {
    return this.shown?.after_restore === "resumed";
  }

  /** Whether the log proves that a ballot which would have been anonymous goes with the login. */
  get revealsLogin() {
    return this.canHandOver && Boolean(this.corrected?.isResumed);
  }

  /** Whether a voter who has begun may have no ballot in the backup. Nobody can finish such a vote. */
  get #mayBeStranded() {
    return this.isResumed && !this.isOnPaper && Boolean(this.scheme) && !this.scheme.isCast(this.shown);
  }

  /** Whether something is marked or sealed here that no node has recorded. */
  get hasUncastBallot() {
    return this.hasSent || this.isLeftUnsent || this.marks.length > 0 || loadChoices(this.name, this.marker) !== null;
  }

  /** The own member whose proxy the page offers now, if any. */
  get proxyGiver() {
    const own = this.shown?.voters?.filter((one) => !one.as_proxy && [one.id, ""].includes(this.member)) ?? [];
    const isWaiting = this.screen === "stopped" && this.shown?.status === "scheduled";
    const isAsked = this.screen === "choose" && !hasBegun(own[0]);
    const isOffered = this.screen === "represented" || isWaiting || isAsked;
    return this.proxies && isOffered && own.length === 1 ? own[0] : undefined;
  }

  /** @override */
  get isUnderWay() {
    return super.isUnderWay || this.#isPressed;
  }

  /** @override */
  get wasInterrupted() {
    const voters = this.shown?.voters ?? [];
    const member = voters.find(({ id }) => id === this.member) ?? (voters.length === 1 ? voters[0] : undefined);
    return Boolean(this.#reserved) || hasBegun(member);
  }

  /** Whether the device forgets this ballot's receipt: see `storeOf`. */
  get forgetsReceipt() {
    return this.store !== this.#own;
  }

  /** Where the login's own vote is kept. */
  get #own() {
    return this.letter ? this.#part : (this.#memberStore ?? this.#device);
  }

  get marker() {
    return `${this.shown?.eid} ${super.marker} ${this.letter?.voter}`;
  }

  /** Whether the page may go on with this tab's login: it is by a personal link, or the voter was already at the ballot. */
  get #hasMailbox() {
    return Boolean(api.user?.email && (api.link || history.state?.screen));
  }

  /**
   * A member must never be shown the vote of somebody else who used this device as their own. So the first member here
   * gets the usual place, which the page finds without a sign-in, and everybody else a part of their own.
   * @param {string} voter
   */
  async #findStoreOf(voter) {
    const [device, name, wasOwn] = [this.#device, `first voter in ${this.id}`, this.store === this.#own];
    const part = partOf(device, `by the link of ${voter}`);
    const isApart = api.link?.sharesMailbox || (await part.load(this.id));
    // Earlier versions did not note who began a vote after signing in with a mailed code.
    const kept = await device.load(this.id);
    const isFree = !kept || !(api.link || kept.recorded);
    // Two members may open their links in two tabs at once.
    await alone(name, async () => {
      if (!isApart && isFree && !(await device.load(name))) await device.save(name, { voter });
    });
    this.#memberStore = !isApart && (await device.load(name))?.voter === voter ? device : part;
    if (wasOwn) this.store = this.#own;
    if (this.#memberStore === device) noteStranger(this.id, false);
  }

  /** The first screen, once the page has looked at the election. */
  begin() {
    [this.screen, this.problem] = ["loading", ""];
    this.startOver();
    return this.door?.given ? this.door.enter() : this.start();
  }

  /** Goes on where the voter was, also after a closed tab. */
  async start() {
    if (api.link && !api.user) await api.confirm();
    if (api.link && !api.user) this.problem = t("error.unanswered"); // A reload tries the link again.
    if (api.link && api.user) await this.#findStoreOf(api.user.id);
    // A link that did not sign in may be another member's than the one whose vote this device keeps.
    if (api.hasLinkEnded) noteStranger(this.id, true);
    const isUnknown = api.link ? !api.user : api.hasLinkEnded || hasStranger(this.id);
    const secrets = isUnknown ? undefined : await this.#kept();
    if (!isUnknown) await this.#findLostVotes();
    if (secrets?.body && !this.#awaitsLogin(secrets)) return this.#finish(secrets);
    if (this.shown && this.#isStopped(secrets)) return this.#showStopped(secrets);
    if (secrets && !this.isResumed && (await this.#continue(secrets))) return;
    this.#prepare().catch(() => {}); // Whoever needs it tries again, and tells.
    // Phones load a page anew when its owner comes back from another app.
    const needsLetter = api.link && this.shown?.way === "both";
    if (this.#hasMailbox && !needsLetter) await this.signedIn().catch(recoverFrom);
    if (this.screen === "loading") this.show("welcome");
  }

  /** A voting code has signed in. Throws what `explain` has words for. @param {import("./letter.mjs").Letter} letter */
  async useLetter(letter) {
    this.letter = letter;
    this.store = this.#part = letter.partOf(this.#device);
    const secrets = await this.#kept();
    await this.#findLostVotes();
    if (secrets?.body && !this.#awaitsLogin(secrets)) return this.#finish(secrets);
    if (this.#isStopped(secrets)) return this.#showStopped(secrets);
    this.#prepare().catch(() => {});
    const needsMailbox = this.shown.way === "both" && !this.#hasMailbox;
    return needsMailbox ? this.show("welcome") : this.signedIn();
  }

  /** Whether a sign-in is of no use now. A sealed ballot may get its receipt even after the close. */
  #isStopped(kept) {
    return isPaused(this.shown) || (!this.#isDue && !kept?.body);
  }

  /** Says that nobody can vote now, and whether a vote was begun here. */
  #showStopped(kept) {
    this.isLeftUnsent = Boolean(kept) && !kept.isCast;
    this.show("stopped");
    // It brings the link to the recorded fingerprint.
    if (isClosed(this.shown) && this.shown.scheme === TRUSTEE_SCHEME) this.#loadScheme().catch(() => {});
  }

  /** What the device has of this vote. A server that was restored from a backup may have lost the opening that it was for. */
  async #kept() {
    const [secrets, eid] = [await this.store.load(this.id), this.shown?.eid];
    if (!eid || !secrets?.eid) return secrets;
    // The first screen does not load bytes.mjs.
    const isSame = atob(eid.replaceAll("-", "+").replaceAll("_", "/")) === String.fromCharCode(...secrets.eid);
    return isSame ? secrets : undefined;
  }

  /** Whether a sealed ballot has no receipt yet, and only its voter's login can get one. That works after the close too. */
  #awaitsLogin(kept) {
    return Boolean(kept?.body && kept.castFor && !kept.recorded);
  }

  /** A ballot was sealed before: nothing else can be cast. Its receipt is void if the vote was cancelled, or lost in a restore. */
  async #finish({ recorded, castFor }) {
    if (recorded && ["cancelled", "draft"].includes(this.shown?.status)) return this.#showVoid();
    this.wasThere = recorded !== undefined;
    if (this.wasThere) return this.#checkReceipt(recorded);
    if (castFor) await this.#loadScheme().catch(recoverFrom); // It decides what is said of the receipt.
    this.send();
  }

  /** The vote no longer exists. The receipt of a lost ballot can still be saved. */
  async #showVoid() {
    this.show("stopped");
    if (await this.#isLost().catch(() => false)) this.page.update();
  }

  /** Asks the log whether the device's receipt is of a lost ballot, and lists it with the earlier ones if so. */
  async #isLost() {
    await this.#loadKit();
    const isLost = await (await this.voter()).isLost(this.id);
    const votes = await lostVotes(this.store, this.id);
    this.lostVotes = isLost ? [...votes, await this.store.load(this.id)] : votes;
    return isLost;
  }

  /** Says "recorded" only if the present log has the ballot. A screen that has a verdict keeps it while no node answers. */
  async #checkReceipt(recorded) {
    const { screen, store } = this;
    let verdict = "unchecked";
    let problem = "";
    try {
      verdict = (await this.#isLost()) ? "lost" : "recorded";
    } catch (error) {
      if (recoverFrom(error) || (error instanceof NoAnswer && ["recorded", "lost"].includes(screen))) return;
      if (!(error instanceof NoAnswer)) problem = explain(error).text;
    }
    if (verdict === this.screen || screen !== this.screen || store !== this.store) return;
    if (verdict === "recorded") return this.isRecorded(recorded);
    this.problem = problem;
    this.show(/** @type {"lost" | "unchecked"} */ (verdict));
  }

  async #findLostVotes() {
    this.lostVotes = await lostVotes(this.store, this.id);
    if (this.lostVotes.length) await Promise.all([this.#loadScheme(), this.#loadKit()]).catch(recoverFrom);
  }

  async #loadKit() {
    this.kit = await loadProtocol();
  }

  async saveLostReceipts() {
    for (const vote of this.lostVotes) {
      const { receiptFile } = await this.kit.loadVoting(null, vote);
      this.kit.saveFile(`lost-receipt-${this.id}-${vote.recorded.index}.json`, receiptFile(vote));
    }
  }

  /** Sends the ballot that the log lacks, once its own member has signed in. */
  async sendAgain() {
    this.#ballotToResend = String((await this.#kept())?.body);
    const hasLogin = this.#hasMailbox || (api.user && this.letter && this.shown.way !== "both");
    return hasLogin ? this.signedIn() : this.startOver();
  }

  async #resend(elector) {
    const voter = await this.voter();
    try {
      await voter.prepareResend(await this.kit.provenElection(voter, this.shown, elector), hasBegun(elector));
    } catch (error) {
      if (error.refusal !== "AlreadyIssued") throw error;
      await this.#isLost();
      return this.show("voted");
    }
    this.#ballotToResend = "";
    this.wasThere = false;
    await this.#findLostVotes();
    this.send();
  }

  /** Everything slow begins while the voter reads. */
  async #prepare() {
    (await this.#loadScheme()).prepare();
    const voter = await this.voter();
    // Where strangers may see the election, its proof is here before they are voters.
    if (this.shown?.definition && this.shown.opened_at) await voter.log.entry(this.shown.opened_at);
  }

  async #loadScheme() {
    this.scheme = await (await loadProtocol()).loadVoting(this.shown, await this.#kept());
    const { loadTests } = this.scheme;
    if (loadTests && !this.testing) {
      const testing = await (await import("./testing.mjs")).BallotTesting.open(this, loadTests);
      this.testing ??= testing;
      if (this.testing === testing) testing.begin();
    }
    return this.scheme;
  }

  async voter() {
    const scheme = await this.#loadScheme();
    if (!this.#voters.has(scheme)) {
      const made = loadProtocol().then((protocol) => protocol.voter(api, this.#device, casting, scheme));
      this.#voters.set(scheme, made);
      made.catch(() => this.#voters.delete(scheme)); // The next who asks tries again.
    }
    const [member, code] = [this.member || (this.letter?.voter ?? ""), this.letter?.code ?? ""];
    return Object.assign(await this.#voters.get(scheme), { store: this.store, member, code });
  }

  /** Somebody signed in: are they invited, is it open, did they begin elsewhere? Throws what `explain` has words for. */
  async signedIn() {
    if (this.wantsCount) return this.#findInCount();
    if (this.email !== api.user.email) this.#beginAnew();
    this.problem = "";
    this.shown = await this.#readElection();
    const { status, on_roll: isInvited } = this.shown;
    await this.#allowProxies();
    if (isInvited) await this.proxies?.load();
    const isOver = status !== "open" && !this.#awaitsLogin(await this.#kept());
    if (!isInvited || isOver || isPaused(this.shown)) return this.show("stopped");
    this.kit = await loadProtocol();
    const coded = this.shown.voters.find(({ id }) => id === this.letter?.voter);
    if (this.letter && !coded) return this.door.askAgain(t("code.both.other", { email: this.email }));
    if (coded) this.shown.voters = this.shown.voters.filter(({ key }) => key === coded.key);
    const { voters } = this.shown;
    const own = voters.filter((one) => !one.as_proxy);
    if (own.length === 1 && !this.letter) await this.#findStoreOf(own[0].id);
    if (api.link?.sharesMailbox && voters.length === 1 && !this.member) return this.turnTo(voters[0].id);
    const member = voters.find(({ id }) => id === this.member);
    if (this.member && !member) return this.turnTo(""); // The proxy was taken back meanwhile.
    if (voters.length > 1 && !member) return this.show("whose");
    const elector = member ?? voters[0];
    if (elector.key && !this.letter) return this.door.askAgain(t("code.needed"));
    const kept = await this.#kept();
    // Somebody else left it on this device. If it did not arrive, they can vote anywhere.
    if (this.#awaitsLogin(kept) && kept.castFor !== elector.id)
      return this.store.remove(this.id).then(() => this.signedIn());
    await this.#findLostVotes();
    const standing = this.kit.standingOf(elector, kept, await this.#loadScheme(), this.shown);
    this.isOnPaper = standing === "on_paper";
    if (standing === "represented") return this.show("represented");
    if (standing === "sealed")
      return String(kept.body) === this.#ballotToResend ? this.#resend(elector) : this.#finish(kept);
    if (standing === "voted" || this.isOnPaper || (standing === "begun" && this.isResumed)) return this.show("voted");
    return this.#showBallot(elector, standing === "begun");
  }

  /** The election as this login sees it. A stranger to an unpublished one learns only how far it is. */
  async #readElection() {
    try {
      return await api.get(`/api/elections/${this.id}`);
    } catch (error) {
      if (!isStranger(error)) throw error;
      return { ...(await api.get(`/api/elections/${this.id}/sign-in`)), voters: [] };
    }
  }

  async #showBallot(elector, isBegun) {
    const voter = await this.voter();
    try {
      this.election = await this.kit.provenElection(voter, this.shown, elector);
    } catch (error) {
      if (this.letter && isFailedCheck(error)) return this.door.distrust();
      throw error;
    }
    if (isBegun && !(await voter.regain(this.election, this.code))) {
      if (this.code) this.problem = t("vote.private.wrong");
      return this.show("elsewhere");
    }
    // If the link is wrong, nothing is lost by beginning anew.
    if (!isBegun && this.code && this.canHandOver) await voter.resumeLink(this.election, this.code);
    await this.kit.loadForms(this.election.definition.questions);
    this.read(this.election.definition, this.election.group);
    [this.corrected, this.#correctedAt] = [this.election.corrected, newestCorrection(this.shown)];
    this.unmarkWithdrawn();
    this.show("choose");
  }

  /**
   * Brings the page to where a reload would: the vote may have opened, closed or been corrected, and the member may
   * have been ticked off or have lost a proxy. Without an answer the page stays as it is.
   */
  async refresh() {
    const { screen, member } = this;
    if (this.isBusy || ["loading", "sending", "counted", "inclusion"].includes(screen)) return;
    const isSignedIn = this.#mayNameVoter && this.email === api.user.email && Boolean(this.shown?.voters);
    const fresh = await (isSignedIn ? this.#readElection() : this.#status()).catch(() => null);
    if (!fresh || this.isBusy || screen !== this.screen || member !== this.member) return;
    this.#noteCorrections(fresh);
    if (!isSignedIn) await this.#takeStatus(fresh);
    else if (this.#standing(fresh) !== this.#standing(this.shown)) return this.try(() => this.#signInAgain());
    await this.#readCorrections().catch(() => {}); // The cast tries again, and tells.
    const hasReceipt = ["recorded", "lost", "unchecked"].includes(this.screen) && !this.isForgotten;
    const recorded = hasReceipt && (await this.#kept())?.recorded;
    if (recorded) await this.#checkReceipt(recorded);
    if (isSignedIn && this.shown.on_roll) await this.proxies?.load().catch(() => {});
    this.page.update();
  }

  /** After a failure the next refresh must find the same difference. */
  async #signInAgain() {
    const { shown } = this;
    await this.signedIn().catch((error) => {
      this.shown = shown;
      throw error;
    });
  }

  /** What decides the screen of whoever is signed in. */
  #standing({ status, eid, after_restore: afterRestore, voters: listed }) {
    const voters = listed ?? [];
    const key = voters.find(({ id }) => id === this.letter?.voter)?.key;
    const own = voters.filter((voter) => (this.member ? voter.id === this.member : !key || voter.key === key));
    const facts = own.map((voter) => [voter.id, voter.weight, voter.group, voter.represented, voter.on_paper]);
    return JSON.stringify([status, eid, afterRestore, facts, own.map(hasBegun)]);
  }

  /** For a page that goes on without a login. */
  async #takeStatus(fresh) {
    const wasRestored = this.#differsByRestore(fresh);
    const hasChanged = wasRestored || fresh.status !== this.shown?.status;
    this.shown = { ...this.shown, ...fresh };
    if (!hasChanged) return;
    if (["recorded", "lost", "unchecked"].includes(this.screen)) {
      if (["cancelled", "draft"].includes(fresh.status)) this.show("stopped");
    } else if ((this.screen === "stopped" && !this.hasSent) || (wasRestored && this.isResumed)) {
      this.shown = await api.get(`/api/elections/${this.id}`).catch(() => this.shown); // A draft showed no title.
      await this.begin();
    } else if (!this.#isDue) this.show("stopped");
  }

  /** Tells whether the election was paused or resumed since the page last looked. */
  #differsByRestore({ after_restore: effect }) {
    return ["paused", "resumed"].includes(effect) && effect !== this.shown?.after_restore;
  }

  /** A request with the login would link a reserved or cast ballot to its voter. */
  get #mayNameVoter() {
    const isAnonymous =
      ["welcome", "recorded", "lost", "unchecked"].includes(this.screen) || (this.isMarking && !this.election);
    return Boolean(api.user) && !isAnonymous && !this.hasSent;
  }

  #status() {
    return readStatus(`/api/elections/${this.id}`, this.#mayNameVoter ? api : anonymous(api.nodes));
  }

  /** Without an answer, the ballot can still be sealed now and sent later. */
  async #hearOfChanges() {
    const fresh = await this.#status().catch((error) => (error.isRollback ? Promise.reject(error) : {}));
    if (fresh.status === "cancelled" || this.#differsByRestore(fresh)) await this.#takeStatus(fresh);
    else this.#noteCorrections(fresh);
  }

  #noteCorrections(fresh) {
    const { corrections } = fresh;
    if (newestCorrection(fresh) > newestCorrection(this.shown)) this.shown = { ...this.shown, corrections };
  }

  /** Reads the corrections that the page has heard of from the log, and shows them. Throws NoAnswer, Untrusted. */
  async #readCorrections() {
    const isUnread = (shown) => this.isMarking && !this.#isCasting && newestCorrection(shown) > this.#correctedAt;
    while (isUnread(this.shown)) {
      const [voter, { election, shown }] = [await this.voter(), this];
      const read = await voter.withCorrections(election ?? this.#reserved, shown, { asMember: Boolean(election) });
      if (!isUnread(shown) || this.election !== election) continue;
      [this.election, this.#correctedAt] = [election && read, newestCorrection(shown)];
      const withdrawnBefore = String(this.corrected?.withdrawn?.flat() ?? "");
      this.correct(read.corrected);
      // Whoever has pressed "Cast my vote" casts the ballot that they saw, or is back at the questions.
      if (!this.#isPressed && withdrawnBefore !== String(this.corrected?.withdrawn?.flat() ?? ""))
        this.testing?.reseal();
    }
  }

  /** To the vote of this member of a shared mailbox or by a proxy, or with "" back to the question whose it is. */
  async turnTo(member) {
    if (!api.user || (this.shown.way === "both" && !api.user.email)) return this.startOver();
    if (this.member) this.forgetChoices();
    this.#beginAnew(member);
    return this.signedIn();
  }

  /** Nothing stays of whoever was here before. */
  #beginAnew(member = "") {
    Object.assign(this, { email: api.user.email, member, marks: [], errors: {}, link: null, recorded: null });
    Object.assign(this, { wasSealed: false, isOffline: false, isForgotten: false, hasSent: false, lostVotes: [] });
    // A holder's own vote stays where it was before the first proxy came.
    const isHoldersOwn = member && this.kit.isHolder(this.shown) && this.shown.voters[0].id === member;
    const isOwn = !member || (isHoldersOwn && !api.link?.sharesMailbox);
    this.store = isOwn ? this.#own : this.kit.storeOf(this.letter ? this.#part : this.#device, member);
  }

  /** Shows the link with which another device can finish this vote. */
  async showLink() {
    const [voter, kept] = [await this.voter(), await this.store.load(this.id)];
    const code = this.scheme.isReserved(kept) ? kept.code : await voter.privateCode(this.election);
    if (!code) return this.saveVotingFile(); // Once the vote is reserved, the nodes take no copy.
    this.link = new this.kit.PrivateLink(this.page, this.id, code);
    await this.link.prepare();
    document.getElementById("onward")?.focus();
  }

  /** Goes on with a vote that this device can cast without a sign-in. False if it has none. */
  async #continue(kept) {
    const scheme = await this.#loadScheme();
    if (!scheme.isReserved(kept)) return false;
    this.kit = await loadProtocol();
    this.#readKept(kept);
    await this.kit.loadForms(this.definition.questions);
    this.#reserved = { eid: kept.eid, definition: this.definition };
    this.show("choose");
    this.#readCorrections().catch(() => {}); // The cast tries again, and tells.
    return true;
  }

  #readKept(kept) {
    const definition = this.kit.readDefinition(kept.definition);
    this.read(definition, this.scheme.groupOf(definition, kept));
  }

  /**
   * Reserving the vote may tie it to this browser. So it is done only now: whoever leaves earlier may begin again
   * anywhere. Done at the review, it would hide no more from a server that notes the times.
   */
  async cast() {
    if (this.screen !== "review" || this.isBusy) return;
    const noticeSeen = this.notice;
    const wasWarned = this.revealsLogin;
    this.#isPressed = true;
    await this.try(async () => {
      const voter = await this.voter();
      await this.#hearOfChanges();
      await this.#readCorrections();
      await this.testing?.whenSealed();
      // If a marked candidate has withdrawn, or one stands again, the voter is back at the ballot.
      if (this.screen !== "review" || this.stopsForNotice(noticeSeen)) return;
      if (this.revealsLogin && !wasWarned) return;
      const ballot = this.testing ? this.testing.release() : this.answers;
      if (!ballot) return;
      this.#isCasting = true;
      if (!(await this.seal(voter, this.election, ballot))) return this.signedIn();
      await voter.dispatch?.(this.id); // On a slow phone, drawing the next screen would delay the ballot.
      this.send();
    });
    if (this.#isCasting) this.testing?.reseal(); // If the review is still there, its ballot could not be stored.
    this.#isCasting = false;
    this.#isPressed = false;
  }

  /** Looks its own ballot up in what was published with the count. */
  async showCounted() {
    try {
      await this.#findInCount();
    } catch (error) {
      if (!isOutsider(error)) throw error;
      this.wantsCount = true;
      this.startOver();
    }
  }

  async #findInCount() {
    this.kit = await loadProtocol();
    const secrets = await this.store.load(this.id);
    const from = this.shown?.published_at ?? secrets.recorded.index;
    const { log } = await this.voter();
    if (this.scheme.isCounted) {
      this.isIncluded = await this.scheme.isCounted(log, this.id, secrets);
      return this.show("inclusion");
    }
    this.#readKept(secrets);
    this.counted = { answers: await this.scheme.countedAnswers(log, this.id, secrets, from) };
    this.show("counted");
  }

  async saveVotingFile() {
    const secrets = this.election ? await (await this.voter()).begin(this.election) : await this.store.load(this.id);
    this.kit.saveFile(`voting-file-${this.id}.json`, this.scheme.votingFile(secrets));
  }

  /** Goes on with what was begun in another browser. */
  async openFile() {
    const text = await this.kit.pickFile();
    await this.try(async () => {
      try {
        await (await this.voter()).resumeFile(this.election, text);
        await this.signedIn();
      } catch (error) {
        if (error.name !== "WalletError") throw error;
      }
      if (this.screen === "elsewhere") this.problem = t("vote.file.wrong");
    });
  }

  /** Removes what is kept of the vote, for a device that others use too. */
  async forget() {
    await this.store.remove(this.id);
    await this.store.remove(lostRecordOf(this.id));
    this.lostVotes = [];
    if (this.store === this.#device) await this.#device.remove(`first voter in ${this.id}`);
    await this.leave();
    this.isForgotten = true;
    this.page.turn();
  }

  async leave() {
    this.forgetChoices();
    this.letter?.putAway();
    await api.leave().catch(() => {});
  }

  /** A sealed ballot outlasts a login, and is sent after the next sign-in. */
  try(work) {
    const stopIfHalted = (error) =>
      ["ElectionCancelled", "ElectionPaused"].includes(error.refusal) ? this.stop(error) : Promise.reject(error);
    return super.try(() => Promise.resolve().then(work).catch(stopIfHalted));
  }

  stop(error) {
    if (error.refusal === "ElectionPaused") this.shown = { ...this.shown, status: "open", after_restore: "paused" };
    if (error.refusal === "SignInToCast") {
      // The ballot was sealed before a restore. `#resend` asks the log for proof before a login goes with it.
      this.shown = { ...this.shown, after_restore: "resumed" };
      return this.show("lost");
    }
    // A restore that cancels the vote may lose the voter's account too.
    if (["ElectionCancelled", "NotOnRoll"].includes(error.refusal)) {
      const showCancelled = (fresh) => {
        if (fresh.status !== "cancelled") return;
        [this.shown, this.problem] = [{ ...this.shown, ...fresh }, ""]; // It may name the vote that replaces this one.
        this.show("stopped");
      };
      this.#status().then(showCancelled, () => {});
    }
    if (!isSignedOut(error)) return super.stop(error);
    this.problem = explain(error).text;
    this.startOver();
  }

  /** @param {import("./paper.mjs").Screen} screen */
  show(screen) {
    if (screen === "voted" && this.#mayBeStranded) return super.show("stranded");
    const isBack = screen === this.screen;
    if (["recorded", "voted", "elsewhere"].includes(screen)) this.letter?.putAway();
    if (!isBack && ["choose", "review"].includes(screen)) history.pushState({ screen }, "");
    this.screen = screen;
    if (!isBack || screen !== "review") this.testing?.begin();
    super.show(screen);
  }

  /** The browser's Back leads to the choices as long as nothing is sent, and never out of a vote that is. */
  back(state) {
    const isOpen = this.isMarking && !this.isBusy;
    if (!isOpen || !["choose", "review"].includes(state?.screen)) return;
    if (state.screen === "review" && !this.isComplete) return this.review(); // It points out what is missing.
    this.screen = state.screen;
    this.testing?.begin();
    this.page.turn();
  }
}

/** The tab remembers that somebody came with a dead link, because the link itself is gone after a reload. */
function noteStranger(election, isThere) {
  try {
    if (isThere) sessionStorage.setItem(`stranger:${election}`, "1");
    else sessionStorage.removeItem(`stranger:${election}`);
  } catch {
    // A browser that stores nothing has nobody's receipt either.
  }
}

function hasStranger(election) {
  try {
    return sessionStorage.getItem(`stranger:${election}`) !== null;
  } catch {
    return false;
  }
}
