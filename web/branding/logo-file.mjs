// @ts-check
// Reads a logo from a file. The browser draws it, so an SVG arrives as pixels and none of its scripts ever runs.

/** @typedef {{x: number, y: number, width: number, height: number}} Box */

const [WIDTH, HEIGHT] = [1440, 480];

/** The picture as a PNG in a data URL. Throws for a file that is no picture. @param {File} file */
export async function readLogo(file) {
  const image = new Image();
  image.src = URL.createObjectURL(file);
  try {
    await image.decode();
    // An SVG may state no size, and stays sharp at any.
    const whole = { x: 0, y: 0, width: image.naturalWidth || HEIGHT, height: image.naturalHeight || HEIGHT };
    const maxScale = file.type === "image/svg+xml" ? Infinity : 1;
    // The logo may be a small part of an empty page, so the margins go before it is scaled.
    const overview = Math.min(WIDTH / whole.width, WIDTH / whole.height, maxScale);
    const box = visibleBox(draw(image, whole, whole, overview), overview) ?? whole;
    return draw(image, whole, box, Math.min(WIDTH / box.width, HEIGHT / box.height, maxScale)).canvas.toDataURL();
  } finally {
    URL.revokeObjectURL(image.src);
  }
}

/** Draws one part of the image. @param {HTMLImageElement} image @param {Box} whole @param {Box} part @param {number} scale */
function draw(image, whole, part, scale) {
  const canvas = document.createElement("canvas");
  [canvas.width, canvas.height] = [Math.ceil(part.width * scale), Math.ceil(part.height * scale)];
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  context.imageSmoothingQuality = "high";
  context.drawImage(image, -part.x * scale, -part.y * scale, whole.width * scale, whole.height * scale);
  return context;
}

/**
 * The part that is not transparent, in the image's own units.
 * @param {CanvasRenderingContext2D} context @param {number} scale @returns {Box | null}
 */
function visibleBox(context, scale) {
  const { width, height } = context.canvas;
  const { data } = context.getImageData(0, 0, width, height);
  let [left, top, right, bottom] = [width, height, 0, 0];
  for (let pixel = 0; pixel < width * height; pixel += 1) {
    if (!data[4 * pixel + 3]) continue;
    left = Math.min(left, pixel % width);
    right = Math.max(right, (pixel % width) + 1);
    top = Math.min(top, Math.floor(pixel / width));
    bottom = Math.floor(pixel / width) + 1;
  }
  return right
    ? { x: left / scale, y: top / scale, width: (right - left) / scale, height: (bottom - top) / scale }
    : null;
}
