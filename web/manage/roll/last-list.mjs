// @ts-check
// "The same people as last time": the list of the organiser's latest election or meeting, for an empty field.

import { api, shortForm } from "../../ui/api.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { Component } from "../parts/component.mjs";
import { countCopiedVoters } from "./copied-voters.mjs";
import { asList, canListVoters, votersOf } from "./earlier-voters.mjs";

/** @typedef {import("#api").Schemas["ElectionView"]} Election */

export class LastList extends Component {
  /** @type {Election | undefined} */
  #source;
  #count = 0;

  /** No screen waits for it, and each works without it. */
  load() {
    this.#read().catch(() => {});
  }

  async #read() {
    const source = await findSource(this.desk.election.id);
    if (!source) return;
    this.#count = source.meeting ? (await votersOf(source)).length : await countCopiedVoters(this.desk, source);
    this.#source = source;
    this.desk.page.update();
  }

  /** Draws the link that fills this list, or returns null. @param {import("./list-field.mjs").ListField} list */
  offer(list) {
    const source = this.#source;
    if (!(list.isEmpty && source && this.#count)) return null;
    const fill = () => this.desk.try(async () => list.paste(asList(await votersOf(source))));
    return linkButton(t("simple.voters.same", { count: this.#count }), fill);
  }
}

/** A meeting's vote stands for the meeting's whole list. @param {string} own The id of the list that is to be filled. */
async function findSource(own) {
  /** @type {{elections: Election[]}} */
  const { elections } = await shortForm("/api/elections?role=organiser&limit=10", "brief=1");
  const latest = elections.find((election) => election.eid && election.meeting !== own && canListVoters(election));
  if (latest && !latest.meeting) return latest;
  const id = latest?.meeting ?? (await latestMeeting(own));
  const list = id ? await api.get(`/api/elections/${id}`) : undefined;
  return list && canListVoters(list) ? list : undefined;
}

/** Finds one that began, and perhaps held no vote. @param {string} own */
async function latestMeeting(own) {
  const { meetings } = await api.get("/api/meetings?role=organiser");
  return meetings.find(({ id, way, began_at: began }) => began && way === "mail" && id !== own)?.id;
}
