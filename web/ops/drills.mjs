// Drills: something is broken on purpose, and the cluster must bear it. The last results are kept in this browser.

import { timeLimit } from "../lib/client/nodes.mjs";
import { api, explain } from "../ui/api.mjs";
import { ask, button, dialog, notice, table } from "../ui/components.mjs";
import { locale, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";

const KEPT = "drills";
const SURE = "drill-sure";
const PATIENCE_MS = 300_000;

const kept = () => {
  try {
    return JSON.parse(localStorage.getItem(KEPT)) ?? {};
  } catch {
    return {};
  }
};

export class Drills {
  #state = { enabled: false, names: [], running: "", chosen: "", problem: "", results: kept() };

  constructor(page) {
    this.page = page;
  }

  #change(news) {
    Object.assign(this.#state, news);
    this.page.update();
  }

  async load() {
    const { enabled, drills: names } = await api.get("/api/_diag/drills").catch(() => ({ enabled: false, drills: [] }));
    this.#change({ enabled, names });
  }

  async #run(name) {
    this.#change({ running: name, problem: "" });
    try {
      const patience = { signal: timeLimit(PATIENCE_MS) };
      const answer = await api.ask("POST", `/api/_diag/drills/${name}`, {}, {}, patience);
      const { passed, seconds, steps } = await answer.json();
      const failed = steps.find(({ ok }) => !ok);
      const result = {
        passed,
        seconds,
        at: new Date().toISOString(),
        saw: failed ? `${failed.what}: ${failed.saw}` : "",
      };
      const results = { ...this.#state.results, [name]: result };
      localStorage.setItem(KEPT, JSON.stringify(results));
      this.#change({ running: "", results });
    } catch (error) {
      this.#change({ running: "", problem: explain(error).text });
    }
  }

  view() {
    const { enabled, names, problem, chosen } = this.#state;
    if (!enabled) return html`<h2>${t("drills.title")}</h2><p>${t("drills.off")}</p>`;
    const columns = [{ label: t("drills.drill") }, { label: t("drills.last") }, { label: "" }];
    return html`
      <h2>${t("drills.title")}</h2>
      <p>${t("drills.about")}</p>
      ${problem ? notice({ kind: "bad", text: problem }) : nothing}
      ${table({ caption: t("drills.all"), columns, rows: names.map((name) => this.#row(name)) })}
      ${dialog({
        id: SURE,
        title: t("drills.sure"),
        text: t("drills.sure.about"),
        yes: t("drills.run"),
        no: t("drills.no"),
        onYes: () => this.#run(chosen),
      })}
    `;
  }

  #row(name) {
    const { results, running } = this.#state;
    const start = () => {
      this.#change({ chosen: name });
      ask(SURE);
    };
    const label = html`<strong>${name}</strong><br /><span class="soft small">${t(`drill.${name}`)}</span>`;
    return [
      label,
      result(results[name]),
      button(t("drills.run"), { busy: running === name, onClick: running ? undefined : start }),
    ];
  }
}

function result(last) {
  if (!last) return t("drills.never");
  const when = new Date(last.at).toLocaleString(locale(), { dateStyle: "medium", timeStyle: "short" });
  return html`<span class="tag ${last.passed ? "good" : "bad"}">${t(last.passed ? "drills.passed" : "drills.failed")}</span>
    <span class="small">${when}, ${t("drills.seconds", { seconds: Math.round(last.seconds) })}</span>
    ${last.saw ? html`<br /><span class="small">${last.saw}</span>` : nothing}`;
}
