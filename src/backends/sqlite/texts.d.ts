/** The module that `scripts/texts.mjs` generates from this folder's `.sql` files: their contents by relative path. */
export declare const TEXTS: Readonly<Record<string, string>>
