// What a meeting is called, when it begins, and its quorum: of a new one, or of the one at hand.

import { api } from "../../ui/api.mjs";
import { button, notice } from "../../ui/components.mjs";
import { backLink, moreFields } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { typedAmount, typedShare } from "../contests/amounts.mjs";
import { blankMeeting, changes, meetingBodyOf } from "../contests/draft.mjs";
import { languageField, textField } from "../draft/about.mjs";
import { checkbox, menu } from "../parts/choices.mjs";
import { fromField, isSkipped, toField } from "../parts/clock.mjs";
import { Form } from "../parts/form.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { address } from "../parts/route.mjs";
import { begunSittings, isFirstQuorumFixed } from "./sittings.mjs";
import { moveToMeeting, typedAtStart } from "./to-meeting.mjs";

const DETAILS = ["place", "chair", "minute_taker"];

const placeField = ({ number }) => `place-${number}`;

export class Screen {
  #typed = typedAtStart();

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    const { id = "new-meeting", quorum, quorum_by = "heads", agenda } = desk.meeting ?? {};
    const details = Object.fromEntries(DETAILS.map((name) => [name, agenda?.[name] ?? ""]));
    const places = Object.fromEntries(
      begunSittings(desk.meeting).map((sitting) => [placeField(sitting), sitting.place]),
    );
    const draft = desk.draft ?? { ...blankMeeting(api.user.email), title: this.#typed?.title ?? "" };
    this.desk = desk;
    // It has all of a new meeting. Of one that exists, it has only what is not in the draft, which is edited at the desk.
    /** @type {Form<Record<string, any>>} */
    this.form = new Form(desk, "", id, { ...draft, ...details, ...places, quorum: String(quorum ?? ""), quorum_by });
  }

  get draft() {
    return this.desk.draft ?? this.form.values;
  }

  type(change) {
    if (this.desk.draft) this.desk.type(change);
    else this.form.set(change);
  }

  errorAt = (name) => this.desk.errorAt(name);

  view() {
    const { desk, draft, form } = this;
    const date = form.field("opens_at", {
      label: t("chair.date"),
      hint: t("chair.date.hint"),
      type: "datetime-local",
      value: form.values.date ?? toField(draft.opens_at),
      // Half a date has no value, and drawing that would empty the field.
      onInput: (value) => document.querySelector("#opens_at:valid") && form.set({ date: value }),
    });
    const setOneOffice = (checked) => this.type({ one_office: checked });
    const [place, ...officers] = DETAILS.map((name) =>
      form.field(name, { label: t(`agenda.${name}`), maxlength: 200 }),
    );
    const options = [textField(this, "description", { lines: true, maxlength: 5000 }), languageField(this)];
    const content = html`<div class="card">
      ${textField(this, "title", { label: t("chair.title"), hint: t("chair.title.hint") })} ${date} ${place}
      ${this.#laterPlaces()} ${this.#quorum()}
      ${textField(this, "organised_by")} ${textField(this, "contact")}
      ${checkbox("one_office", t("seating.one_office"), Boolean(draft.one_office), setOneOffice, t("chair.one_office"))}
      ${moreFields({ id: "details", label: t("agenda.details"), content: officers, isOpen: form.isResumed })}
      ${moreFields({ id: "more-options", label: t("chair.more"), content: options })}</div>
      ${desk.problems()}
      <div class="actions">${button(t("save"), { kind: "main", type: "submit" })}</div>`;
    return html`<div class=${desk.meeting ? "" : "list"}>
      ${desk.meeting ? nothing : backLink("#", t("manage.elections"))}
      <h1>${t(desk.meeting ? "stage.meeting" : "chair.new")}</h1>
      ${this.#typed ? html`<p class="lead">${t("simple.meeting.kept")}</p>` : nothing}
      ${desk.meeting && form.isResumed ? notice({ kind: "warn", text: t("chair.unsaved") }) : nothing}
      ${desk.meeting?.sitting > 1 || desk.meeting?.adjourned_at ? notice({ text: t("sitting.first") }) : nothing}
      ${form.view(content, (values, element) => this.#next(values, element.opens_at))}
    </div>`;
  }

  #laterPlaces() {
    const { desk, form } = this;
    return begunSittings(desk.meeting).map((sitting) => {
      const label = t("sitting.place", { number: sitting.number });
      return form.field(placeField(sitting), {
        label,
        value: form.values[placeField(sitting)] ?? sitting.place,
        maxlength: 200,
      });
    });
  }

  /** The quorum and date of these sittings are fixed, and are only repeated. */
  async #saveLaterPlaces() {
    const { desk, form } = this;
    const edits = changes(form.initial, form.values);
    for (const sitting of begunSittings(desk.meeting)) {
      const { number, quorum, opens_at } = sitting;
      const place = edits[placeField(sitting)];
      if (place !== undefined) await api.put(`${desk.meetingPath}/sittings/${number}`, { quorum, opens_at, place });
    }
  }

  get #isQuorumFixed() {
    return this.desk.meeting && isFirstQuorumFixed(this.desk.meeting);
  }

  #quorum() {
    const { form } = this;
    if (this.#isQuorumFixed) return nothing;
    const least = form.field("quorum", { label: t("chair.quorum"), hint: t("chair.quorum.hint") });
    const options = menu("majority.by", ["heads", "weight"]);
    const setBinding = (checked) => this.type({ needs_quorum: checked });
    const rules = html`${form.field("quorum_by", { label: t("field.quorum_by"), options })}
      ${checkbox("needs_quorum", t("needs_quorum"), this.draft.needs_quorum, setBinding)}`;
    return html`${least}${form.values.quorum ? rules : nothing}`;
  }

  async #next(values, date) {
    const { desk, form } = this;
    const quorum = typedAmount(values.quorum);
    if (!this.draft.title.trim()) return form.refuse("title", t("chair.title.missing"));
    if (!date.validity.valid) return form.refuse("opens_at", t("chair.date.wrong"));
    if (isSkipped(date.value)) return form.refuse("opens_at", t("dates.skipped"));
    if (quorum && typeof quorum === "string" && !typedShare(quorum))
      return form.refuse("quorum", t("motion.quorum.wrong"));
    if ("date" in values) this.type({ opens_at: fromField(values.date) });
    const details = filtered(changes(form.initial, values), (name) => DETAILS.includes(name));
    await desk.try(async () => {
      const meeting = await this.#save(details, { quorum: quorum || null, quorum_by: values.quorum_by });
      if (this.#typed) moveToMeeting(this.#typed, meeting);
      form.clear();
      location.hash = address(meeting.id, "summary");
    });
  }

  async #save(details, quorum) {
    const { desk, draft } = this;
    if (!desk.meeting) return api.post("/api/meetings", { ...meetingBodyOf(draft), ...details, ...quorum });
    await desk.save();
    if (Object.keys(details).length) await api.patch(`${desk.meetingPath}/details`, details);
    await this.#saveLaterPlaces();
    if (this.#isQuorumFixed || !Object.keys(changes(desk.meeting, quorum)).length) return desk.meeting;
    try {
      return await api.put(`${desk.meetingPath}/quorum`, { ...quorum, version: desk.meeting.quorum_version });
    } catch (error) {
      if (error.refusal !== "DraftChanged") throw error;
      await desk.reload();
      throw new Stopped(t("conflict.quorum", { quorum: desk.meeting.quorum ?? "–" }));
    }
  }
}

const filtered = (values, isWanted) => Object.fromEntries(Object.entries(values).filter(([name]) => isWanted(name)));
