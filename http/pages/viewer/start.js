SwaggerUIBundle({
  url: "/api/openapi.json",
  dom_id: "#reference",
  validatorUrl: null, // Otherwise it asks a service on the internet.
  deepLinking: true,
  filter: true,
  defaultModelsExpandDepth: -1,
  showExtensions: true,
  syntaxHighlight: false,
});
