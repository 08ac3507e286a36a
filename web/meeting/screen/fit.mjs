// Makes what is on the stage as large as it can be and still be seen whole.

/** In hundredths of the screen's height. Below the last, the stage scrolls. */
const SIZES = [5.5, 5, 4.5, 4, 3.6, 3.2, 2.8, 2.5, 2.2, 2];

/** Shrinks a motion's figures until the longest fits above its bar. @param {HTMLElement} stage */
function fitFigures(stage) {
  stage.style.removeProperty("--figure-scale");
  const scales = [...stage.querySelectorAll(".bars li")].map((column) => column.clientWidth / column.scrollWidth || 1);
  stage.style.setProperty("--figure-scale", String(Math.min(1, ...scales)));
}

/** @param {HTMLElement} stage */
export function fit(stage) {
  for (const size of SIZES) {
    stage.style.fontSize = `${size}vh`;
    fitFigures(stage);
    if (stage.scrollHeight <= stage.clientHeight && stage.scrollWidth <= stage.clientWidth) return;
  }
}
