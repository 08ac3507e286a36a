// Stands in for the generated build/api.d.ts in the check without `strict`, which therefore needs no generated file.

// biome-ignore lint/suspicious/noExplicitAny: the strict check has the real types
export type Schemas = any;
export type Answer<_Path> = Schemas;
