// @ts-check
// Reads a QR code with the camera. The pictures stay in the page.

const FRAME_MS = 100;

// It loads with the page, so the server cannot tell who scans. Without it, the text can still be pasted.
const decoder = import("../ui/vendor/qr.js").catch(() => null);

/**
 * Shows the camera until it sees a QR code, and returns its text, or "" once `signal` aborts. Throws without a camera.
 * @param {HTMLVideoElement} video @param {AbortSignal} signal
 */
export async function scan(video, signal) {
  const decode = (await decoder)?.decodeQR;
  if (!decode) throw new Error("the decoder did not load");
  const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: "environment", width: 1920 } });
  try {
    video.muted = true;
    video.srcObject = stream;
    if (!signal.aborted) await video.play();
    const canvas = document.createElement("canvas");
    while (!signal.aborted) {
      const text = textIn(video, canvas, decode);
      if (text) return text;
      await new Promise((resolve) => setTimeout(resolve, FRAME_MS));
    }
    return "";
  } finally {
    for (const track of stream.getTracks()) track.stop();
  }
}

/** @param {HTMLVideoElement} video @param {HTMLCanvasElement} canvas @param {(image: ImageData) => string} decode */
function textIn(video, canvas, decode) {
  canvas.width = video.videoWidth;
  canvas.height = video.videoHeight;
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d", { willReadFrequently: true }));
  try {
    context.drawImage(video, 0, 0);
    return decode(context.getImageData(0, 0, canvas.width, canvas.height));
  } catch {
    return ""; // This frame has no readable code.
  }
}
