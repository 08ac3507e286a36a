// Swagger UI's resolver for OpenAPI 3.1 parses the whole document when the first route is opened, which freezes the page
// for seconds. The one for 3.0 only follows that route's references, which are all local. The display stays that of 3.1.
function quickResolver({ fn: { resolveSubtree } }) {
  return { fn: { resolveSubtree: (document, ...rest) => resolveSubtree({ ...document, openapi: "3.0.3" }, ...rest) } };
}

SwaggerUIBundle({
  url: "/api/openapi.json",
  dom_id: "#reference",
  validatorUrl: null, // Otherwise it asks a service on the internet.
  deepLinking: true,
  filter: true,
  plugins: [quickResolver],
  defaultModelsExpandDepth: -1,
  showExtensions: true,
  syntaxHighlight: false,
});
