export { groupOf, leadOf, registrarFor, signerOf } from "../schemes/blind/registrars.mjs";
