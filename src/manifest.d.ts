/** `scripts/build.mjs` generates this module from `package.json`, because a bundle does not include that file. */
export declare const VERSION: string
