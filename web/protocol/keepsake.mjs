export { KeepsakeError, open, seal } from "../schemes/blind/keepsake.mjs";
