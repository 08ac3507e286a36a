export { Context, openWithKeys, openWithSeed, parseEnvelope, seal } from "../schemes/blind/envelope.mjs";
