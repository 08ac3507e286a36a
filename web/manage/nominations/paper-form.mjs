// @ts-check
// The committee enters a nomination that was made on paper, or corrects one.

import { limitsOf, profileFields, profileOf } from "../../nominate/profile.mjs";
import { api } from "../../ui/api.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Form } from "../parts/form.mjs";
import { IN_TAB } from "../parts/keep.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { memberKeys, refusalAt } from "./members.mjs";

/** @param {import("../desk.mjs").Desk} desk @param {import("./screen.mjs").List} list @param {string} [id] Of the one to correct. */
export function paperForm(desk, { call, nominations }, id) {
  const known = nominations.find((nomination) => nomination.id === id);
  const number = known?.position ?? call.order[0];
  const initial = { ...profileOf(call.positions[number], known), position: String(number), member: "", supporters: "" };
  const form = new Form(desk, "", `nomination:${id ?? desk.election.id}`, initial, IN_TAB);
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
    ${known ? nothing : field("member")}
    ${profileFields(editable(), profileOf(position(), form.values), (change) => form.set(change), desk)}
    ${field("supporters")} <p>${t("nominations.paper.consent")}</p>`;

  async function run() {
    const { values } = form;
    if (!values.name.trim()) throw new Stopped(t("nominate.empty"), "name");
    const [member = ""] = await memberKeys(desk, values.member, "member");
    const supporters = await memberKeys(desk, values.supporters, "supporters");
    const body = { ...profileOf(position(), values), position: Number(values.position), member, supporters };
    const path = `/api/nominations/${desk.election.id}/entries`;
    const request = known ? api.put(`${path}/${id}`, { ...body, version: known.version }) : api.post(path, body);
    await request.catch((error) => {
      throw refusalAt(error, error.values?.name === member ? "member" : "supporters");
    });
  }

  const title = known?.state === "proposed" ? "consented" : "correct";
  return { title: known ? title : "paper", form, view, actions: [{ label: "save", run }] };
}
