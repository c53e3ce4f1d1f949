// A bundler plugin that compresses the modules of `texts.mjs`. The package has the SQL and Lua twice, in the ES modules
// and in the CommonJS copy. As plain text, they would take 2 MB.
import { basename } from 'node:path'
import { pathToFileURL } from 'node:url'
import { brotliCompressSync, constants } from 'node:zlib'

/** The highest quality makes the build several seconds slower. */
const BROTLI_OPTIONS = { params: { [constants.BROTLI_PARAM_QUALITY]: 10 } }
/** Both copies of the package have the same texts, so each is compressed once. */
const compressedById = new Map()

export const compressTexts = {
  name: 'compress-texts',
  async load(id) {
    if (basename(id) !== 'texts.js') return null
    const { TEXTS } = await import(pathToFileURL(id).href)
    if (!compressedById.has(id)) compressedById.set(id, brotliCompressSync(JSON.stringify(TEXTS), BROTLI_OPTIONS))
    const compressed = compressedById.get(id).toString('base64')
    return `import { brotliDecompressSync } from 'node:zlib'
      export const TEXTS = JSON.parse(brotliDecompressSync(Buffer.from('${compressed}', 'base64')).toString())`
  },
}
