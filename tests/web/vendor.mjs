// Makes the files in the vendor/ folders from the npm packages, which npm held against the hashes in
// package-lock.json. Prints a line for each: whether it is what its package leads to. With --write it makes them so.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { buildSync } from "esbuild";

const read = (path) => readFileSync(path, "utf8");
const lock = JSON.parse(read("package-lock.json")).packages;

/** Where a package is, once it is known to be the locked one. */
function folder(name) {
  const path = `node_modules/${name}`;
  if (JSON.parse(read(`${path}/package.json`)).version !== lock[path].version) throw new Error(`run npm ci: ${name}`);
  return path;
}

function licence(name) {
  const path = folder(name);
  const file = [`${path}/LICENSE-MIT`, `${path}/LICENSE`, `${path}/LICENSE.txt`].find(existsSync);
  return `// @ts-nocheck\n/*! ${name} ${lock[path].version}\n\n${read(file).trim()}\n*/\n`;
}

/** What these exports need of a package, and no more: whole, the packages would take a fifth of a voter's 200 kB. */
function partOf(name, contents) {
  const options = { bundle: true, minify: true, target: "es2021", write: false };
  const built = buildSync({ ...options, stdin: { contents, resolveDir: "." }, format: "esm", legalComments: "none" });
  return licence(name) + built.outputFiles[0].text;
}

const swagger = (name) => read(`${folder("swagger-ui-dist")}/${name}`);

const FILES = {
  "http/pages/viewer/vendor/swagger-ui-bundle.js": swagger("swagger-ui-bundle.js"),
  "http/pages/viewer/vendor/swagger-ui.css": swagger("swagger-ui.css"),
  "http/pages/viewer/vendor/LICENSES.txt": ["NOTICE", "LICENSE", "swagger-ui-bundle.js.LICENSE.txt"]
    .map(swagger)
    .join("\n"),
  "web/ui/vendor/lit-html.js": read(`${folder("lit-html")}/lit-html.js`),
  "web/ui/vendor/fflate.js": read(`${folder("fflate")}/esm/browser.js`),
  "web/ui/vendor/saxen.js": partOf("saxen", 'export { decode, Parser } from "saxen";'),
  "web/ui/vendor/postal-mime.js": partOf("postal-mime", 'export { addressParser } from "postal-mime";'),
  "web/ui/vendor/lean-qr.js": licence("lean-qr") + read(`${folder("lean-qr")}/index.mjs`),
  "web/ui/vendor/qr.js": partOf("qr", 'export { default as decodeQR } from "qr/decode.js";'),
  "web/ui/vendor/docx.js":
    licence("fflate") +
    licence("nanoid") +
    partOf(
      "docx",
      'export { Document, Footer, Header, Packer, PageNumber, Paragraph, Table, TableCell, TableRow, TextRun } from "docx";',
    ),
  "web/lib/vendor/noble-hashes.mjs": partOf(
    "@noble/hashes",
    'export { sha256 } from "@noble/hashes/sha2.js"; export { expand, extract } from "@noble/hashes/hkdf.js";',
  ),
  "web/lib/vendor/noble-curves.mjs": partOf("@noble/curves", 'export { ed25519 } from "@noble/curves/ed25519.js";'),
  "web/lib/vendor/noble-ed25519.mjs": partOf(
    "@noble/ed25519",
    'export { getPublicKeyAsync, Point, signAsync } from "@noble/ed25519";',
  ),
};

for (const [file, text] of Object.entries(FILES)) {
  if (process.argv.includes("--write")) writeFileSync(file, text);
  console.log(JSON.stringify({ file, isSame: existsSync(file) && read(file) === text }));
}
