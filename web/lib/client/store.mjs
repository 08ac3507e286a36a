// What must survive a closed tab: a credential is issued once, and lost secrets are a lost vote.

const RECORDS = "records";
const TRIAL = "trial";
const PATIENCE_MS = 10_000;

/**
 * @typedef {object} Store Named records, of anything that can be cloned.
 * @property {boolean} lasts Whether records outlive the page.
 * @property {(name: string) => Promise<any>} load undefined where there is none.
 * @property {(name: string, record: any) => Promise<void>} save Comes back when the record is on disk.
 * @property {(name: string) => Promise<void>} remove
 */

const settled = (request) =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
    request.onblocked = () => reject(new Error("another tab holds an older version"));
  });

/** Safari has been known to answer neither yes nor no. */
const inTime = (work) =>
  new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error("the browser's storage does not answer")), PATIENCE_MS);
    work.then(resolve, reject).finally(() => clearTimeout(timer));
  });

function connect(name) {
  const opening = indexedDB.open(name, 1);
  opening.onupgradeneeded = () => opening.result.createObjectStore(RECORDS);
  return inTime(settled(opening));
}

/** @returns {Promise<Store>} In IndexedDB. Throws whatever a browser says that keeps nothing. */
export async function openStore(name) {
  let database = await connect(name);
  /** iOS closes the database under a page while its owner reads a mail. */
  const connected = async (work) => {
    try {
      return await inTime(work());
    } catch {
      database.close();
      database = await connect(name);
      return inTime(work());
    }
  };
  const write = (change) =>
    new Promise((/** @type {(done?: any) => void} */ resolve, reject) => {
      const transaction = database.transaction(RECORDS, "readwrite", { durability: "strict" });
      transaction.oncomplete = () => resolve();
      transaction.onabort = () => reject(transaction.error);
      change(transaction.objectStore(RECORDS));
    });
  return {
    lasts: true,
    load: (key) => connected(() => settled(database.transaction(RECORDS).objectStore(RECORDS).get(key))),
    save: (key, record) => connected(() => write((records) => records.put(record, key))),
    remove: (key) => connected(() => write((records) => records.delete(key))),
  };
}

/** @returns {Store} It ends with the page. */
export function memoryStore() {
  const records = new Map();
  return {
    lasts: false,
    load: async (name) => records.get(name),
    save: async (name, record) => void records.set(name, record),
    remove: async (name) => void records.delete(name),
  };
}

/** Names the record of an election's newest lost receipt, which has the one before as `earlier`. @param {string} id */
export const lostRecordOf = (id) => `lost in ${id}`;

/** Returns the votes whose receipts were set aside as lost, the oldest first. @param {Store} store @param {string} id */
export async function lostVotes(store, id) {
  const votes = [];
  for (let vote = await store.load(lostRecordOf(id)); vote?.receipt; vote = vote.earlier) votes.unshift(vote);
  return votes;
}

/** The records whose names end with `whose`. @param {Store} store @returns {Store} */
export const partOf = (store, whose) => ({
  lasts: store.lasts,
  load: (name) => store.load(`${name} ${whose}`),
  save: (name, record) => store.save(`${name} ${whose}`, record),
  remove: (name) => store.remove(`${name} ${whose}`),
});

/**
 * The same records, and a copy in memory with which the page goes on when `lasting` fails for good or is emptied.
 * @param {Store} lasting
 * @returns {Store}
 */
function withCopy(lasting) {
  const copy = memoryStore();
  const tried = (work) => (store.lasts ? work().catch(() => void (store.lasts = false)) : undefined);
  const store = {
    lasts: true,
    async load(name) {
      const record = await tried(() => lasting.load(name));
      if (record !== undefined) await copy.save(name, record);
      return copy.load(name);
    },
    async save(name, record) {
      await copy.save(name, record);
      await tried(() => lasting.save(name, record));
    },
    // Nobody is told that a record is gone while it is on the disk.
    remove: (name) => lasting.remove(name).then(() => copy.remove(name)),
  };
  return store;
}

/** The browser's store for as long as it keeps bytes, else one that ends with the page: `lasts` says which. */
export async function bestStore(name) {
  try {
    const store = await openStore(name);
    // Another tab that opens at the same moment must not remove this one's trial.
    const trial = `${TRIAL} ${Math.random()}`;
    await store.save(trial, Uint8Array.of(1));
    const kept = await store.load(trial);
    await store.remove(trial);
    return kept?.[0] === 1 ? withCopy(store) : memoryStore();
  } catch {
    return memoryStore();
  }
}

/**
 * Runs `work` while no other tab of this site runs any under the same name, whatever that begins with: browsers refuse
 * locks whose name begins with "-", as ids may. A browser that blocks site data has no locks, and no records to share.
 * @template T
 * @param {string} name
 * @param {() => Promise<T>} work
 * @returns {Promise<T>}
 */
export async function alone(name, work) {
  let hasBegun = false;
  try {
    return await navigator.locks.request(`ballot ${name}`, () => {
      hasBegun = true;
      return work();
    });
  } catch (error) {
    if (hasBegun) throw error;
    return work();
  }
}
