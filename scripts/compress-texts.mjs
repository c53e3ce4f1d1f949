// A bundler plugin that compresses the modules of `texts.mjs`. The package has the SQL and Lua twice, in the ES modules
// and in the CommonJS copy. As plain text, they would take 2 MB.
import { basename } from 'node:path'
import { pathToFileURL } from 'node:url'
import { gzipSync } from 'node:zlib'

export const compressTexts = {
  name: 'compress-texts',
  async load(id) {
    if (basename(id) !== 'texts.js') return null
    const { TEXTS } = await import(pathToFileURL(id).href)
    const compressed = gzipSync(JSON.stringify(TEXTS)).toString('base64')
    return `import { gunzipSync } from 'node:zlib'
      export const TEXTS = JSON.parse(gunzipSync(Buffer.from('${compressed}', 'base64')).toString())`
  },
}
