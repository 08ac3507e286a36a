// @ts-check
// What the console needs only for elections with voting codes. Get it from `loadCodeTools`.

export { newCodeFile, writeCodeFile } from "../../lib/client/code-file.mjs";
export { organiserKey } from "../../lib/format/codes.mjs";
export { askAboutNewFile, askForFile } from "./file-prompts.mjs";
export { correctInFile, giveCodes, withCodes } from "./giving.mjs";
export { orderFor, ordersFor } from "./orders.mjs";
export { offerNewCode, showCode } from "./replacing.mjs";
