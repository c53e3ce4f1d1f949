/** Makes the compiler check that the source handles `undefined` options. The package's types omit this file. */
export {}

declare module './unset.ts' {
  interface TypeSettings {
    readonly undefinedOptions: true
  }
}
