// A candidate's photo. It is drawn again here: so it is small, and has nothing of what the camera noted in the file.

import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";

const SIDE = 192;
const QUALITY = 0.7;

/** A square of the picture as a data URL. Throws for a file that is no picture. @param {File} file */
async function smallPhoto(file) {
  const picture = await createImageBitmap(file);
  const canvas = Object.assign(document.createElement("canvas"), { width: SIDE, height: SIDE });
  const pen = Object.assign(canvas.getContext("2d"), { fillStyle: "white", imageSmoothingQuality: "high" });
  const side = Math.min(picture.width, picture.height);
  pen.fillRect(0, 0, SIDE, SIDE);
  // A face is above the middle.
  pen.drawImage(picture, (picture.width - side) / 2, (picture.height - side) / 4, side, side, 0, 0, SIDE, SIDE);
  return canvas.toDataURL("image/jpeg", QUALITY);
}

/** `words`: the key of its messages. @param {(photo: string) => void} onChange */
export function photoField(id, photo, onChange, desk, words = "photo") {
  if (photo) {
    const remove = linkButton(t(`${words}.remove`), () => onChange(""));
    return html`<p><img class="photo" src=${photo} alt=${t(words)} /> ${remove}</p>`;
  }
  const picked = async ({ target: { files } }) => {
    if (!files.length) return;
    const made = await smallPhoto(files[0]).catch(() => "");
    if (!made) return desk.refuse(id, t(`${words}.wrong`));
    desk.problem = null;
    onChange(made);
  };
  const error = desk.errorAt(id);
  return html`
    <div class="field">
      <label for=${id}>${t(words)}</label>
      <p class="hint" id="${id}-hint">${t(`${words}.hint`)}</p>
      <input class="input" id=${id} type="file" accept="image/jpeg,image/png,image/webp" aria-describedby="${id}-hint" @change=${picked} />
      ${error ? html`<p class="error" id="${id}-error" role="alert">${error}</p>` : nothing}
    </div>
  `;
}
