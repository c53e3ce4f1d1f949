// A bundler plugin that moves the SQL, the Lua and the dashboard's page into dist/data/. The ES modules and the CommonJS
// copy both import these files, so the package has them once. They are CommonJS, which every loader and bundler reads.
import { mkdirSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import { pathToFileURL } from 'node:url'
import { brotliCompressSync, constants } from 'node:zlib'

/** The highest quality makes the build several seconds slower. */
const BROTLI_OPTIONS = { params: { [constants.BROTLI_PARAM_QUALITY]: 10 } }
/** Stands for the path to the folder, which is known only when a module has been assigned to an output file. */
const FOLDER_PLACEHOLDER = 'holdfast-shared-data'

/** Compresses all files together, and lists the byte range of each. */
function packTexts({ TEXTS }) {
  let end = 0
  const ranges = Object.entries(TEXTS).map(([path, text]) => {
    const start = end
    end += Buffer.byteLength(text)
    return [path, start, end]
  })
  const compressed = brotliCompressSync(Object.values(TEXTS).join(''), BROTLI_OPTIONS).toString('base64')
  return { ranges, size: end, compressed }
}

/** A worker reads few of the files and an idle lease thread reads none, so each file is decoded when it is read. */
const UNPACK_TEXTS = `import { brotliDecompressSync } from 'node:zlib'
  let bytes
  function read(start, end) {
    bytes ??= brotliDecompressSync(Buffer.from(data.compressed, 'base64'), { chunkSize: data.size + 1 })
    return bytes.toString('utf8', start, end)
  }
  export const TEXTS = {}
  for (const [path, start, end] of data.ranges)
    Object.defineProperty(TEXTS, path, { enumerable: true, get: () => read(start, end) })`

/** By the name of a generated module: the data that it stores, and the code that restores its export from `data`. */
const GENERATED = {
  'texts.js': {
    nameOf: (id) => basename(dirname(id)),
    pack: packTexts,
    unpack: UNPACK_TEXTS,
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
      const data = generated.pack(await import(pathToFileURL(id).href))
      mkdirSync(folder, { recursive: true })
      writeFileSync(join(folder, file), `exports.data = ${JSON.stringify(data)}\n`)
    }
    return `import { data } from '${FOLDER_PLACEHOLDER}/${file}'\n${generated.unpack}`
  },
  generateBundle({ dir }, bundle) {
    for (const chunk of Object.values(bundle)) {
      if (!chunk.code?.includes(FOLDER_PLACEHOLDER)) continue
      const path = relative(dirname(join(dir, chunk.fileName)), folder).replaceAll('\\', '/')
      chunk.code = chunk.code.replaceAll(FOLDER_PLACEHOLDER, path)
    }
  },
})
