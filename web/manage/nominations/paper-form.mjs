// @ts-check
// The committee enters a nomination that was made on paper, or corrects one.

import { called } from "../../lists/naming.mjs";
import { limitsOf, profileFields, profileOf } from "../../nominate/profile.mjs";
import { api } from "../../ui/api.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Stopped } from "../codes/prompt.mjs";
import { Form } from "../form.mjs";
import { isUnmatched } from "./overview.mjs";

/** @param {import("../desk.mjs").Desk} desk @param {import("./screen.mjs").List} list @param {string} [id] Of the one to correct. */
export function paperForm(desk, { call, nominations }, id) {
  const known = nominations.find((nomination) => nomination.id === id);
  const number = known?.position ?? call.order[0];
  const initial = { ...profileOf(call.positions[number], known), position: String(number), member: "", supporters: "" };
  const form = new Form(desk, "", `nomination:${id ?? desk.election.id}`, initial);
  if (!call.order.includes(Number(form.values.position))) form.set({ position: String(number) }); // It was removed.
  const position = () => call.positions[Number(form.values.position)];
  const options = call.order.map((at) => /** @type {[string, string]} */ ([String(at), call.positions[at].title]));
  const field = (/** @type {"member" | "supporters"} */ name) =>
    form.field(name, {
      label: t(`nominations.paper.${name}`),
      hint: t(`nominations.paper.${name}.hint`),
      lines: name === "supporters",
    });
  // Once a nomination is accepted, the committee's answers count for the limits. They are changed in the review.
  const confirmed = known?.confirmed_details ? limitsOf(position()) : [];
  const editable = () => ({ ...position(), details: position().details?.filter((own) => !confirmed.includes(own)) });
  const view = () => html`
    ${known ? nothing : form.field("position", { label: t("nominations.position"), options })}
    ${!known || isUnmatched(known) ? field("member") : nothing}
    ${profileFields(editable(), profileOf(position(), form.values), (change) => form.set(change), desk)}
    ${field("supporters")} <p>${t("nominations.paper.consent")}</p>`;

  /** The refusal of a name that is not on the roll, at the field where it was typed. @param {string} name */
  const unknown = (name) =>
    new Stopped(t("nominations.paper.unknown", { name }), name === form.values.member.trim() ? "member" : "supporters");

  /** With the way "code" only the code file has names. @param {string} typed */
  async function members(typed) {
    const names = typed.split("\n").flatMap((line) => line.trim() || []);
    if (desk.mails || !names.length) return names;
    const file = await desk.codes.need();
    return names.map((name) => {
      const found = called(file.members, name);
      if (found.length !== 1) throw unknown(name);
      return found[0].voter;
    });
  }

  /** Saves the entry. One that names the member of an unmatched proposal replaces it. @param {{member: string, supporters: string[]}} body */
  async function save(body) {
    const path = `/api/nominations/${desk.election.id}/entries`;
    if (!known) return api.post(path, body);
    if (!(body.member && isUnmatched(known))) return api.put(`${path}/${id}`, { ...body, version: known.version });
    const proposers = (known.supporters ?? []).flatMap(({ id }) => (known.supporters_left?.includes(id) ? [] : id));
    await api.post(path, { ...body, supporters: [...proposers, ...body.supporters] });
    return api.delete(`${path}/${id}`);
  }

  async function run() {
    const { values } = form;
    if (!values.name.trim()) throw new Stopped(t("nominate.empty"), "name");
    const [[member = ""], supporters] = [await members(values.member), await members(values.supporters)];
    const body = { ...profileOf(position(), values), position: Number(values.position), member, supporters };
    await save(body).catch((error) => {
      throw ["UnknownVoter", "AmbiguousMember"].includes(error.refusal) && error.values.name
        ? unknown(error.values.name)
        : error;
    });
  }

  return { title: known ? "correct" : "paper", form, view, actions: [{ label: "save", run }] };
}
