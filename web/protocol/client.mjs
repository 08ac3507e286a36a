export { Ballot, NoAnswer, Refused, UnconfirmedRecovery, Untrusted } from "../lib/client/client.mjs";
