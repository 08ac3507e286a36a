// @ts-check
// Before the ballot is confirmed: may somebody who is accepted for several positions hold them all?

import { api } from "../../ui/api.mjs";
import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { radios } from "../parts/choices.mjs";
import { Form } from "../parts/form.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { doubleCandidates } from "./overview.mjs";

/** @type {import("./screen.mjs").Opener} */
export function oneOfficeForm(desk, list) {
  const { id, one_office: rule } = desk.election;
  const one = desk.meeting ? "one_in_meeting" : "one";
  const form = new Form(desk, "", `one-office:${id}`, { offices: rule ? one : "" });
  const view = () => html`<p class="lead">${t("nominations.twice", { names: doubleCandidates(list).join(", ") })}</p>
    ${radios(form, "offices", "nominations.offices", [one, "several"])}`;
  async function run() {
    const isOne = form.values.offices !== "several";
    if (!form.values.offices) throw new Stopped(t("nominations.offices.missing"));
    if (isOne !== Boolean(rule)) await api.patch(desk.path, { one_office: isOne });
    await api.post(`/api/nominations/${id}/ballot`, {});
  }
  return { title: "fill", form, view, actions: [{ label: "fill", run, done: "filled" }] };
}
