export { ballotFlaws, contextOf, judgeClaim, openBallot, parseBallot } from "../schemes/blind/ballot.mjs";
