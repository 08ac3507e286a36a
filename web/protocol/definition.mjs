export { DefinitionError, readChoice, readDefinition, readQuestion } from "../lib/definitions/definition.mjs";
export { padLength } from "../schemes/blind/definition.mjs";
