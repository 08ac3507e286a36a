export { countedAnswers } from "../schemes/blind/counted.mjs";
