// @ts-check
// The call for nominations: its period, its rules and its mail. The positions are set in the list of contests.

import { api } from "../../ui/api.mjs";
import { plainDigits, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { radios } from "../parts/choices.mjs";
import { endOfNominations, fromField, isSkipped, toField, zone } from "../parts/clock.mjs";
import { Form } from "../parts/form.mjs";
import { wasInvited } from "../parts/invitations.mjs";
import { MailPreview } from "../parts/mail-preview.mjs";
import { Stopped } from "../parts/prompt.mjs";

/** @param {import("../desk.mjs").Desk} desk @param {import("./screen.mjs").List | null} list */
export function callForm(desk, list) {
  const [call, needsSender] = [list?.call, !desk.election.organised_by];
  const form = new Form(desk, "", `call:${desk.election.id}`, {
    organised_by: "",
    opens_at: toField(call?.opens_at ?? null),
    closes_at: toField(call?.closes_at ?? endOfNominations(desk.election)),
    supporters: String(call?.supporters || ""),
    instructions: call?.instructions ?? "",
    unopposed: call?.unopposed ?? "yes_no",
  });
  const field = (/** @type {keyof typeof form.values} */ name, /** @type {object} */ options) =>
    form.field(name, { label: t(`nominations.${name}`), hint: t(`nominations.${name}.hint`), ...options });
  const agreed = list?.nominations.length ? call?.unopposed : undefined; // Nominees have consented under this rule.
  const view = () => html`
    ${needsSender ? field("organised_by", { label: t("about.organised_by"), maxlength: 200 }) : nothing}
    <p class="soft">${t("dates.zone", { zone: zone() })}</p>
    ${field("opens_at", { type: "datetime-local" })} ${field("closes_at", { type: "datetime-local", hint: "" })}
    ${field("supporters", { inputmode: "numeric" })}
    ${radios(form, "unopposed", "nominations.unopposed", ["yes_no", "elected"], agreed)}
    ${field("instructions", { lines: true, maxlength: 5000 })}`;

  /** A field has only minutes, so a time that was not touched stays as it is. @param {"opens_at" | "closes_at"} name */
  function time(name) {
    if (isSkipped(form.values[name])) throw new Stopped(t("dates.skipped"), name);
    return call?.[name] && form.values[name] === form.initial[name] ? call[name] : fromField(form.values[name]);
  }

  async function run() {
    const { organised_by: sender, ...values } = form.values;
    const period = { opens_at: time("opens_at"), closes_at: time("closes_at") };
    const supporters = plainDigits(values.supporters).trim();
    if (needsSender && !sender.trim()) throw new Stopped(t("nominate.empty"), "organised_by");
    if (!period.closes_at) throw new Stopped(t("nominate.empty"), "closes_at");
    if (!/^\d{0,3}$/.test(supporters)) throw new Stopped(t("nominations.number"), "supporters");
    if (needsSender) await api.patch(desk.path, { organised_by: sender });
    const body = { ...values, ...period, supporters: Number(supporters), version: call?.version ?? 0 };
    await api.put(`/api/nominations/${desk.election.id}`, body);
    const hasMoved = period.closes_at !== call?.closes_at && Date.parse(period.closes_at) > Date.now();
    return hasMoved && (await wasInvited(desk.path, "nominations").catch(() => false)) ? mailForm : null;
  }

  return { title: "call", form, view, actions: [{ label: call?.closes_at ? "save" : "call", run }] };
}

/** Shows the call as members will get it, and then mails it. @type {import("./screen.mjs").Opener} */
export async function mailForm(desk) {
  const { id, roll_size: count } = desk.election;
  /** @type {("nomination_deadline" | "nominations")[]} */
  const kinds = (await wasInvited(desk.path, "nominations")) ? ["nomination_deadline", "nominations"] : ["nominations"];
  const previews = kinds.map((kind) => new MailPreview(desk, { kind }));
  await Promise.all(previews.map((preview) => preview.load()));
  const form = new Form(desk, "", `call-mail:${id}`, { kind: kinds[0] });
  const view = () => html`<p class="lead">${t("nominations.mail.text", { count })}</p>
    ${kinds.length > 1 ? radios(form, "kind", "nominations.kind", kinds) : nothing} ${previews[kinds.indexOf(form.values.kind)].view()}`;
  const run = () => api.post(`/api/nominations/${id}/mail`, form.values);
  return { title: "mail", form, view, actions: [{ label: "mail.send", run, mails: () => form.values.kind }] };
}
