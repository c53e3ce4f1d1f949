// Generates `index.d.cts`, the types for CommonJS projects. Node can `require` the ES module, but with `module: node16`
// TypeScript only imports types that are declared as CommonJS.
import { writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'

const isClass = (value) => typeof value === 'function' && /^class\b/.test(Function.prototype.toString.call(value))

/** Declares the exports of the module `name` in `folder`. */
export async function writeCommonJsTypes(folder, name) {
  const exported = Object.entries(await import(pathToFileURL(`${folder}/${name}.js`).href))
  const module = `'./${name}.js', { with: { 'resolution-mode': 'import' } }`
  const lines = exported.flatMap(([each, value]) => [
    `export declare const ${each}: typeof import(${module}).${each}`,
    // A class is also a type, which a value of the same name would hide.
    ...(isClass(value) ? [`export type ${each} = import(${module}).${each}`] : []),
  ])
  const types = `export type * from './${name}.js' with { 'resolution-mode': 'import' }`
  writeFileSync(`${folder}/${name}.d.cts`, `${[types, ...lines].join('\n')}\n`)
}
