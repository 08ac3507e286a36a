export { padLength } from "../schemes/blind/definition.mjs";
export { DefinitionError, readChoice, readDefinition, readQuestion } from "../lib/definitions/definition.mjs";
