// The five controls of the console, to look at and to copy from.

import { button, field } from "/ui/components.mjs";
import { openConsolePage } from "/ui/console-page.mjs";
import {
  backLink,
  closeDialog,
  formDialog,
  linkButton,
  menuButton,
  moreFields,
  openDialog,
  tabs,
} from "/ui/controls.mjs";
import { html } from "/ui/page.mjs";

const state = { title: "Annual ballot", typed: "" };

function rename(event) {
  event.preventDefault();
  state.title = state.typed || state.title;
  closeDialog("rename");
  page.update();
}

const renaming = () => html`<form @submit=${rename}>
  ${field({ name: "title", label: "Name", onInput: (text) => (state.typed = text) })}
  ${button("Save", { kind: "main", type: "submit" })}
</form>`;

const rareActions = [
  [
    { label: "Open the components", href: "./" },
    { label: "Rename", onClick: () => openDialog("rename") },
  ],
  [{ label: "Print", onClick: () => print() }],
];

const view = () => html`
  ${backLink("./", "Components")}
  <h1>${state.title}</h1>
  ${tabs("Galleries", [
    { label: "Controls", href: "console.html", isCurrent: true },
    { label: "Results", href: "results/" },
  ])}
  <div class="with-side">
    <div class="panel">
      <div class="split"><h2>A link changes what stands beside it</h2>${linkButton("Change", () => openDialog("rename"))}</div>
      <div>${moreFields({ id: "place", label: "Add a place", content: field({ name: "room", label: "Place" }) })}</div>
      <details><summary>A disclosure</summary><p>It only shows more to read.</p></details>
    </div>
    <div class="side stack">
      <div class="panel next"><h2>Next: one step</h2>${button("Primary", { kind: "main" })}</div>
      ${button("Secondary")} ${menuButton({ id: "more", label: "More actions", groups: rareActions })}
    </div>
  </div>
  ${formDialog({ id: "rename", title: "Rename", content: renaming() })}
`;

const page = await openConsolePage({ areas: [], wide: true, view });
page.update();
