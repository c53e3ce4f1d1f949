/** Written by scripts/texts.mjs. */
export declare const TEXTS: { readonly 'host.py': string }
