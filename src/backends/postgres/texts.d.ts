/**
 * The contents of this folder's `.sql` files by path, such as `jobs/finish.sql`. `scripts/texts.mjs` generates
 * the module.
 */
export declare const TEXTS: Readonly<Record<string, string>>
