// @ts-check
// Which server leads in which term, as the servers say themselves.

import { send } from "../lib/client/nodes.mjs";
import { t } from "../ui/i18n.mjs";
import { html } from "../ui/page.mjs";

/** @typedef {{number: number, health: import("#api").Schemas["Health"] | null}} Server */

const PATIENCE_MS = 3000;

/** @param {{number: number, url: string}[]} nodes @returns {Promise<Server[]>} */
export function askServers(nodes) {
  return Promise.all(
    nodes.map(async ({ number, url }) => {
      const asked = send([url], "/api/_diag/health", {}, PATIENCE_MS).then((response) => response.json());
      const health = await asked.catch(() => null);
      return { number: health?.node ?? number, health };
    }),
  );
}

/** @param {Server[]} servers */
export function clusterView(servers) {
  const answers = servers.flatMap(({ health }) => health ?? []);
  // A deposed leader may not know it yet, so the highest term counts.
  const term = Math.max(0, ...answers.map((health) => health.term));
  const leader = answers.find((health) => health.term === term && health.leader)?.leader;
  return html`
    <div class="cluster">
      <p role="status">${leader ? t("log.leads", { number: leader, term }) : t("log.leads.nobody")}</p>
      <ul class="servers">${servers.map((server) => serverView(server, server.number === leader))}</ul>
    </div>
  `;
}

/** @param {Server} server @param {boolean} isLeader */
function serverView({ number, health }, isLeader) {
  const role = isLeader ? "leader" : "follower";
  return html`
    <li class=${health ? role : "away"}>
      <strong>${t("log.number", { number })}</strong>
      <span>${health ? t(`log.role.${role}`) : t("log.is.away")}</span>
      <span>${health ? t("log.commit", { index: String(health.commit) }) : "–"}</span>
    </li>
  `;
}
