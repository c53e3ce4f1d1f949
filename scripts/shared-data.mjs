// A bundler plugin that moves the SQL, the Lua and the dashboard's page into dist/data/. The ES modules and the CommonJS
// copy both import these files, so the package has them once. They are CommonJS, which every loader and bundler reads.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import { pathToFileURL } from 'node:url'
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'

/** The highest quality makes the build several seconds slower. */
const BROTLI_OPTIONS = { params: { [constants.BROTLI_PARAM_QUALITY]: 10 } }
/** Stands for the path to the folder, which is known only when a module has been assigned to an output file. */
const FOLDER_PLACEHOLDER = 'holdfast-shared-data'

/** Compressing is slow and the texts rarely change, so the next build reuses the result. */
function compress(text, cacheFile) {
  try {
    const cached = readFileSync(cacheFile)
    if (brotliDecompressSync(cached).toString() === text) return cached
  } catch {
    // The file is missing, or an interrupted build left it incomplete.
  }
  const compressed = brotliCompressSync(text, BROTLI_OPTIONS)
  writeFileSync(cacheFile, compressed)
  return compressed
}

/** By the name of a generated module: the data that it stores, and the code that restores its export from `data`. */
const GENERATED = {
  'texts.js': {
    nameOf: (id) => basename(dirname(id)),
    pack: ({ TEXTS }, id) => compress(JSON.stringify(TEXTS), `${id}.br`).toString('base64'),
    unpack: `import { brotliDecompressSync } from 'node:zlib'
      export const TEXTS = JSON.parse(brotliDecompressSync(Buffer.from(data, 'base64')).toString())`,
  },
  'assets.js': { nameOf: () => 'dashboard', pack: ({ ASSETS }) => ASSETS, unpack: 'export const ASSETS = data' },
}

/** Only one of the two builds needs to write the files. */
export const sharedData = (folder, { writesFiles }) => ({
  name: 'shared-data',
  async load(id) {
    const generated = GENERATED[basename(id)]
    if (generated === undefined) return null
    const file = `${generated.nameOf(id)}.cjs`
    if (writesFiles) {
      const data = generated.pack(await import(pathToFileURL(id).href), id)
      mkdirSync(folder, { recursive: true })
      writeFileSync(join(folder, file), `exports.data = ${JSON.stringify(data)}\n`)
    }
    return `import { data } from '${FOLDER_PLACEHOLDER}/${file}'\n${generated.unpack}`
  },
  // This runs before minification, while each import has its own line, so no other code changes its position.
  renderChunk(code, { fileName }, { dir }) {
    if (!code.includes(FOLDER_PLACEHOLDER)) return null
    const path = relative(dirname(join(dir, fileName)), folder).replaceAll('\\', '/')
    return { code: code.replaceAll(FOLDER_PLACEHOLDER, path), map: null }
  },
})
