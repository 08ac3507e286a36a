// Files that readers keep: saved from the page and opened again, without any server.

/** Offers a text, or the bytes of a picture, as a download. @param {string} name @param {string | Blob} content */
export function saveFile(name, content, type = "application/json") {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([content], { type }));
  link.download = name.replace(/[\\/:*?"<>|\p{Cc}]/gu, "-");
  document.body.append(link);
  link.click();
  link.remove();
  dispatchEvent(new Event("filesaved"));
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

/** It stays in the page: iOS forgets a file input that is in none while its owner picks a file. */
let picker = null;

/**
 * The file that the reader picks; it never comes back when they pick none. Call it within a tap, before any
 * `await`: later, Safari opens nothing. @returns {Promise<File>}
 */
export function chooseFile() {
  picker?.remove();
  const input = Object.assign(document.createElement("input"), { type: "file", hidden: true });
  picker = document.body.appendChild(input);
  return new Promise((resolve) => {
    input.addEventListener("change", () => input.files.length && resolve(input.files[0]));
    input.click();
  });
}

/** The text of the file that is chosen. @returns {Promise<string>} */
export const pickFile = async () => (await chooseFile()).text();
