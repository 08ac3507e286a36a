// Runs the real pages without a browser, quickly enough for the property test: each tab has its own modules, storage
// and connection. Only lit-html is replaced, by something that keeps the template for `screen.mjs` to read.
//
// It reads one JSON request a line, [command, tab's name, ...arguments], and prints one JSON answer a line.

import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { SourceTextModule, SyntheticModule } from "node:vm";
import { Connection } from "./connection.mjs";
import { LIT, readScreen } from "./screen.mjs";

const WEB = new URL("../../web/", import.meta.url);
/** The random pauses between attempts pass this much faster. Time limits never pass, so that the machine's speed decides nothing. */
const [HURRY, TIME_LIMIT_MS] = [20, 10_000];

const faults = [];
process.on("unhandledRejection", (error) => faults.push(String(error?.stack ?? error)));
process.on("uncaughtException", (error) => faults.push(String(error?.stack ?? error)));

const sources = new Map();

/** The module's text, with the tab's globals declared on its first line. */
function sourceOf(url, globals) {
  if (!sources.has(url)) {
    const text = readFileSync(new URL(url), "utf8");
    const isDeclared = (name) =>
      new RegExp(`^(export )?(async )?(const|let|function|class) ${name}\\b`, "m").test(text);
    const names = globals.filter((name) => text.includes(name) && !isDeclared(name));
    sources.set(url, `const { ${names} } = import.meta.globals; ${text}`);
  }
  return sources.get(url);
}

function webStorage(items) {
  const methods = {
    getItem: (key) => items[key] ?? null,
    setItem: (key, value) => Object.assign(items, { [key]: String(value) }),
    removeItem: (key) => delete items[key],
  };
  return new Proxy(items, { get: (_, name) => methods[name] ?? items[name] });
}

/** As much of IndexedDB as `store.mjs` uses. */
function indexedDatabase(records) {
  const later = (result) => {
    const request = { result };
    setImmediate(() => (request.onsuccess ?? request.oncomplete)?.());
    return request;
  };
  const store = {
    get: (key) => later(structuredClone(records.get(key))),
    put: (record, key) => records.set(key, structuredClone(record)),
    delete: (key) => records.delete(key),
  };
  const transaction = () => Object.assign(later(), { objectStore: () => store });
  return { open: () => later({ transaction, close() {} }) };
}

/** As much of the Web Locks API as `store.mjs` uses. */
function webLocks() {
  /** @type {Map<string, Promise<unknown>>} */
  const last = new Map();
  return {
    /** @param {string} name @param {() => Promise<unknown>} work */
    request(name, work) {
      const done = Promise.resolve(last.get(name)).then(work, work);
      last.set(name, done);
      return done;
    },
  };
}

/** Takes any call and any property, as an element that nobody looks at. */
const element = () =>
  new Proxy(() => {}, { get: (_, name) => (name === "then" ? undefined : element()), apply: () => undefined });

let spareKey;

class Tab {
  #modules = new Map();
  #timers = new Set();
  #events = new EventTarget();
  #isClosed = false;
  /** The taps and the cryptography that are still at work. A page can be busy without any request. */
  #unfinished = new Set();
  template = "";

  /** `disk` outlives the tab. One that `onlyLooks` never casts, and so needs no ballot key of its own. */
  constructor(address, disk, { onlyLooks = false, state = null, locks = webLocks() } = {}) {
    this.location = new URL(address);
    this.disk = disk;
    this.locks = locks;
    this.connection = new Connection(this.location.origin);
    const change = (newState, _title, url) => {
      this.history.state = newState;
      if (url) this.location.href = url;
    };
    this.history = { state, pushState: change, replaceState: change };
    const generateKey = (...how) =>
      onlyLooks ? (spareKey ??= crypto.subtle.generateKey(...how)) : crypto.subtle.generateKey(...how);
    // A page makes its ballot key in the background, and a tap that needs the key waits for it.
    const subtle = new Proxy(crypto.subtle, {
      get: (real, name) => (name === "generateKey" ? generateKey : (...given) => this.track(real[name](...given))),
    });
    const storage = { sessionStorage: webStorage(disk.session), localStorage: webStorage(disk.local) };
    this.globals = {
      ...storage,
      window: storage,
      location: this.location,
      history: this.history,
      document: this.#document(),
      navigator: { languages: ["en-GB"], language: "en-GB", locks },
      crypto: { subtle, randomUUID: () => crypto.randomUUID(), getRandomValues: (to) => crypto.getRandomValues(to) },
      indexedDB: indexedDatabase(disk.records),
      fetch: (url, options) => this.connection.fetch(url, options),
      setTimeout: (work, ms = 0) =>
        ms < TIME_LIMIT_MS ? this.#later(work, Number.isInteger(ms) ? ms : ms / HURRY) : 0,
      setInterval: () => 0,
      addEventListener: this.#events.addEventListener.bind(this.#events),
      dispatchEvent: this.#events.dispatchEvent.bind(this.#events),
      scrollTo() {},
      isSecureContext: true,
      BroadcastChannel: undefined,
      HTMLFontElement: class {},
    };
  }

  get isQuiet() {
    return this.connection.isQuiet && !this.#unfinished.size;
  }

  /** The tab is not quiet until this promise has settled. A failure reaches only whoever takes the result. */
  track(work) {
    this.#unfinished.add(work);
    return Promise.resolve(work).finally(() => setImmediate(() => this.#unfinished.delete(work)));
  }

  #document() {
    const needsRole = readFileSync(new URL(`.${this.location.pathname}index.html`, WEB), "utf8").includes('"signin"');
    return {
      baseURI: this.location.href,
      body: element(),
      documentElement: { style: element(), classList: element() },
      createElement: element,
      getElementById: (id) => (id === "messages" ? null : element()),
      querySelector: (selector) => (needsRole && selector.includes("signin") ? {} : null),
      addEventListener: this.#events.addEventListener.bind(this.#events),
      removeEventListener: this.#events.removeEventListener.bind(this.#events),
    };
  }

  #later(work, ms) {
    const timer = this.#isClosed ? 0 : setTimeout(work, ms);
    this.#timers.add(timer);
    return timer;
  }

  #module(url) {
    if (!this.#modules.has(url)) {
      const lit = { ...LIT, render: (template) => (this.template = template) };
      const made = url.endsWith("/lit-html.js")
        ? new SyntheticModule(Object.keys(lit), function () {
            for (const [name, value] of Object.entries(lit)) this.setExport(name, value);
          })
        : new SourceTextModule(sourceOf(url, Object.keys(this.globals)), {
            identifier: url,
            initializeImportMeta: (meta) => Object.assign(meta, { url, globals: this.globals }),
            importModuleDynamically: (name) => this.import(new URL(name, url).href),
          });
      this.#modules.set(url, made);
    }
    return this.#modules.get(url);
  }

  #linking = Promise.resolve();

  async import(url) {
    const module = this.#module(url);
    const find = (name, { identifier }) => this.#module(new URL(name, identifier).href);
    this.#linking = this.#linking.then(() => module.status === "unlinked" && module.link(find));
    await this.#linking;
    await module.evaluate();
    return module;
  }

  /** Resolves when the page's own module has run. */
  start() {
    return this.import(new URL(`.${this.location.pathname}main.mjs`, WEB).href);
  }

  tell(event) {
    this.#events.dispatchEvent(new Event(event));
  }

  close() {
    this.#isClosed = true;
    for (const timer of this.#timers) clearTimeout(timer);
    this.connection.close();
  }
}

const tabs = new Map();

async function load(name, tab) {
  tabs.get(name)?.close();
  tabs.set(name, tab);
  await tab.start();
}

const COMMANDS = {
  /** On the same device as the tab of that name before it. */
  open(name, address, login) {
    const { local, records } = tabs.get(name)?.disk ?? { local: {}, records: new Map() };
    const session = login ? { login: JSON.stringify(login) } : {};
    return load(name, new Tab(address, { session, local, records }));
  },
  /** A second tab on the device of the tab `first`, at its address. @param {string} name @param {string} first @param {object} login */
  openBeside(name, first, login) {
    const { location, disk, locks } = tabs.get(first);
    return load(name, new Tab(location.href, { ...disk, session: { login: JSON.stringify(login) } }, { locks }));
  },
  /** What a reload of the tab `original` would show. That tab is left as it is. */
  reload(name, original) {
    const { location, disk, history } = tabs.get(original);
    return load(name, new Tab(location.href, structuredClone(disk), { onlyLooks: true, state: history.state }));
  },
  close(name) {
    tabs.get(name)?.close();
    tabs.delete(name);
  },
  connect(name, quality) {
    tabs.get(name).connection.change(quality);
    if (quality === "good") tabs.get(name).tell("online");
  },
  /** @param {string} name */
  failures: (name) => tabs.get(name).connection.failures,
  /** Its owner looks at it again. */
  wake: (name) => tabs.get(name).tell("visibilitychange"),
  read(name) {
    const { template, isQuiet } = tabs.get(name);
    const { lines, alerts } = readScreen(template);
    return { lines, alerts, isQuiet };
  },
  /** Types into a field, and waits for what sending its form does. @param {string} name @param {string} id @param {string} value */
  async enter(name, id, value) {
    const { onInput, onSubmit } = readScreen(tabs.get(name).template).fields[id];
    onInput({ target: { value } });
    await onSubmit({ preventDefault() {} });
  },
  /**
   * Taps each of these that the screen has, with nothing in between: the start of a label, or "#" and an id. Returns
   * those, and the screen before the first.
   */
  tap(name, labels) {
    const screen = () => readScreen(tabs.get(name).template);
    const { lines } = screen();
    const tapped = labels.filter((label) => {
      const control = screen().controls.find(({ id, text }) => text.startsWith(label) || label === `#${id}`);
      tabs.get(name).track(control?.handler({ target: { checked: true }, preventDefault() {} }));
      return control;
    });
    return [tapped, lines];
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const [command, ...given] = JSON.parse(line);
  const answer = await (async () => COMMANDS[command](...given))().catch((error) => void faults.push(error.stack));
  console.log(JSON.stringify({ answer: answer ?? null, faults: faults.splice(0) }));
}
process.exit();
