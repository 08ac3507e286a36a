// A result as one picture to share: an SVG that stands alone, and the same as PNG.

import { allVotes, byVotes, listPercent } from "../../lib/statements/lists.mjs";
import { headline, only } from "../../lib/statements/model.mjs";
import { branding } from "../branding.mjs";
import { saveFile } from "../files.mjs";
import { html, render, svg } from "../vendor/lit-html.js";
import { textOf } from "./wording.mjs";
import { figure, perCent } from "./words.mjs";

const WIDTH = 1200;
const MARGIN = 64;
const ROOM = WIDTH - 2 * MARGIN;
const MOST_BARS = 10;
const FONT = "system-ui, -apple-system, 'Segoe UI', Roboto, 'Noto Sans', 'Liberation Sans', sans-serif";
const COLOURS = { ink: "#17212e", soft: "#45535f", accent: "#1d3a6e", other: "#8fa3c4", track: "#e9edf3" };

/**
 * The picture of a question's result, an SVG element.
 * @param {{title: string, story: import("./story.mjs").Story, note: string}} what `note` stands at its foot.
 */
export function resultImage({ title, story: whole, note }) {
  const story = { ...whole.counts.at(-1), statements: whole.statements };
  const heading = wrapped(textOf(headline(story.statements)), 44, 700);
  const asked = wrapped(`${title} · ${story.question.text}`, 26, 400);
  const bars = story.outcome.lists ? listBars(story) : lastBars(story);
  const most = story.outcome.lists ? allVotes(story) : story.deciding.whole;
  const remarks = only(story.statements, "reason", "warning", "heading", "caption", "total", "paper").map((statement) =>
    textOf(statement),
  );
  const foot = [...remarks, note].flatMap((remark) => wrapped(remark, 22, 400));
  const top = MARGIN + 40 * asked.length + 58 * heading.length + 30;
  const height = top + 76 * bars.length + 40 + 30 * foot.length;
  return standing(
    height,
    svg`
    <rect width=${WIDTH} height=${height} fill="#ffffff" /><rect width=${WIDTH} height="12" fill=${branding.colour || COLOURS.accent} />
    ${asked.map((line, at) => text(line, MARGIN + 14 + 40 * at, { size: 26, fill: COLOURS.soft }))}
    ${heading.map((line, at) => text(line, MARGIN + 40 * asked.length + 30 + 58 * at, { size: 44, weight: 700 }))}
    ${bars.map((bar, at) => barLine(bar, top + 76 * at, most || 1))}
    ${foot.map((line, at) => text(line, height - 4 - 30 * (foot.length - at), { size: 22, fill: COLOURS.soft }))}
  `,
  );
}

/** Returns a bar for each of the largest lists. The heading has their seats. */
const listBars = (story) =>
  byVotes(story)
    .slice(0, MOST_BARS)
    .map((entry) => ({
      name: story.names[entry.option],
      votes: entry.votes,
      label: `${figure(entry.votes, 9)} · ${perCent(listPercent(story, entry))}`,
      won: false,
    }));

/** The round that decided; with grades, everybody's votes for their majority grade or a better one. */
function lastBars({
  question,
  result: { majority, grades, winners },
  order,
  names,
  deciding,
  decision = null,
  annulled = null,
}) {
  const graded = (option) => {
    const { grade, above } = majority[option];
    return { option, votes: above + grades[option][grade], label: question.grades[grade] };
  };
  const counted = ({ option, votes, percent }) => {
    return { option, votes, label: [figure(votes, deciding.digits), perCent(percent)].filter(Boolean).join(" · ") };
  };
  const hasWon = (option) =>
    decision?.seats.length || decision?.open_seats
      ? decision.seats.some(({ name }) => name === names[option])
      : winners.includes(option);
  const bars = majority?.length ? order.map(graded) : deciding.bars.map(counted);
  return bars
    .slice(0, MOST_BARS)
    .map((bar) => ({ ...bar, name: names[bar.option], won: !annulled && hasWon(bar.option) }));
}

function barLine({ name, votes, label, won }, y, most) {
  const size = (ROOM * votes) / most;
  const x = isRightToLeft() ? WIDTH - MARGIN - size : MARGIN;
  return svg`
    ${text(won ? `✓ ${name}` : name, y + 22, { size: 26, weight: won ? 700 : 400 })}
    ${text(label, y + 22, { size: 26, weight: won ? 700 : 400, end: true })}
    <rect x=${MARGIN} y=${y + 34} width=${ROOM} height="18" rx="3" fill=${COLOURS.track} />
    <rect x=${x} y=${y + 34} width=${size} height="18" rx="3" fill=${won ? COLOURS.accent : COLOURS.other} />
  `;
}

const isRightToLeft = () => document.documentElement.dir === "rtl";

function text(content, y, { size, weight = 400, fill = COLOURS.ink, end = false }) {
  const right = end !== isRightToLeft();
  return svg`<text x=${right ? WIDTH - MARGIN : MARGIN} y=${y} font-size=${size} font-weight=${weight} fill=${fill}
    direction=${isRightToLeft() ? "rtl" : "ltr"} text-anchor=${end ? "end" : "start"}>${content}</text>`;
}

/** Text in lines that fit. */
function wrapped(content, size, weight) {
  const pen = document.createElement("canvas").getContext("2d");
  pen.font = `${weight} ${size}px ${FONT}`;
  const lines = [""];
  for (const word of content.split(" ")) {
    const longer = `${lines.at(-1)} ${word}`.trim();
    if (pen.measureText(longer).width <= ROOM || !lines.at(-1)) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

function standing(height, content) {
  const holder = document.createElement("div");
  render(
    html`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" width=${WIDTH} height=${height}
    font-family=${FONT}>${content}</svg>`,
    holder,
  );
  return /** @type {Element} */ (holder.firstElementChild);
}

/** Gives the picture to the reader as a file. @param {Element} picture @param {"svg" | "png"} kind */
export async function savePicture(picture, name, kind) {
  const source = new XMLSerializer().serializeToString(picture).replaceAll(/<!--.*?-->/g, "");
  const drawn = new Blob([source], { type: "image/svg+xml" });
  const file = kind === "svg" ? drawn : await asPng(drawn);
  saveFile(`${name}.${kind}`, file, file.type);
}

async function asPng(drawn) {
  const url = URL.createObjectURL(drawn);
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const canvas = document.createElement("canvas");
    [canvas.width, canvas.height] = [image.width, image.height];
    canvas.getContext("2d").drawImage(image, 0, 0);
    return await new Promise((resolve) => canvas.toBlob(resolve, "image/png"));
  } finally {
    URL.revokeObjectURL(url);
  }
}
