"""Makes the API's OpenAPI document from the routes' descriptions and types."""
