/** The page, as the build writes it: files by their names, which change with what is in them. */
export declare const ASSETS: Readonly<Record<string, { readonly type: string; readonly gzip: string }>>
