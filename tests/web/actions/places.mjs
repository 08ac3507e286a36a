// Prints, as JSON, each place in web/ that sends a changing request.
//
// A place is a call that names a changing HTTP method, or a call of a sender. A sender is a function with a place in it
// that belongs to the client library, or that takes a part of the request as a text from its caller.

import { relative, resolve } from "node:path";
import * as ast from "typescript/ast";
import { API } from "typescript/sync";

const METHOD = /^"(POST|PUT|PATCH|DELETE)"$/i;
/** Matches by name, because an account often has no declared type. */
const ACCOUNT_CALL = /\b(api|account|this(?=\.post))\s*(\.(post|put|patch|delete)|\[\w+\])$/;
const LIBRARY = /^web\/(lib|schemes(?!.*\/ui\/))\//;
/** Any request may renew the login first, which does not make it a changing one. */
const RENEWAL = "#refresh";
/** No page loads the client for other people's programs. */
const LEFT_OUT = /\/vendor\/|^web\/lib\/client\/client\.mjs$|^(?!web\/)/;

const pathOf = (node) => relative(".", node.getSourceFile().fileName);
const isFunction = (node) => Boolean(node.parameters && node.body);
const functionAround = ({ parent }) => parent && (isFunction(parent) ? parent : functionAround(parent));
const isText = (node) => ast.isStringLiteral(node) || ast.isTemplateExpression(node);

function descendants(node, nodes = []) {
  nodes.push(node);
  node.forEachChild((child) => void descendants(child, nodes));
  return nodes;
}

function namesMethod(call) {
  const values = call.arguments.flatMap((value) => value.properties?.map(({ initializer }) => initializer) ?? value);
  return values.some((value) => value && METHOD.test(value.getText())) || ACCOUNT_CALL.test(call.expression.getText());
}

function takesParameter(call, owner) {
  const names = call.arguments.flatMap((value) => descendants(value).filter(ast.isIdentifier)).map(({ text }) => text);
  return owner.parameters.some(({ name }) => names.includes(name.text));
}

const compiler = new API({ cwd: resolve(".") });
const [project] = compiler.createSnapshot({ openProjects: [resolve("tsconfig.json")] }).getProjects();
const calls = project.parsedCommandLine.fileNames
  .filter((file) => !LEFT_OUT.test(relative(".", file)))
  .flatMap((file) => descendants(project.program.getSourceFile(file)).filter(ast.isCallExpression));
const callsByName = Map.groupBy(calls, ({ expression }) => (expression.name ?? expression).text);

function callsOf(owner) {
  const name = (owner.name ?? owner.parent.name)?.text;
  if (!name || name === RENEWAL) return [];
  // A call that the compiler cannot resolve may be one of the library's method of that name.
  const fallback = LIBRARY.test(pathOf(owner)) && ast.isMethodDeclaration(owner) ? owner : undefined;
  const calleeOf = (call) => project.checker.getResolvedSignature(call)?.declaration?.resolve(project) ?? fallback;
  return (callsByName.get(name) ?? []).filter((call) => calleeOf(call) === owner);
}

const places = new Set(calls.filter(namesMethod));
for (const place of places) {
  for (let owner = functionAround(place); owner; owner = functionAround(owner)) {
    const callers = callsOf(owner);
    const takesText = takesParameter(place, owner) && callers.some((call) => call.arguments.some(isText));
    if (takesText || LIBRARY.test(pathOf(owner))) for (const call of callers) places.add(call);
  }
}

/** Tells whether the call is in a method of the library that only other people's programs use. */
function isUnused(call) {
  const owner = functionAround(call);
  return LIBRARY.test(pathOf(call)) && owner && ast.isMethodDeclaration(owner) && !callsByName.has(owner.name.text);
}

const describe = (call) => ({
  path: pathOf(call),
  line: call.getSourceFile().text.slice(0, call.getStart()).split("\n").length,
  offset: call.getStart(),
  function_start: functionAround(call)?.getStart() ?? 0,
  code: call.getText().replaceAll(/\s+/g, " "),
});
console.log(JSON.stringify([...places].filter((call) => !isUnused(call)).map(describe)));
compiler.close();
