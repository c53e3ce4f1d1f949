// Bundles the dashboard's page for the browser. Its files go into one module, gzipped as the server sends them, so that
// nothing is read from disk at run time.
import { writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { build } from 'esbuild'

const TYPES = { js: 'text/javascript', css: 'text/css', svg: 'image/svg+xml' }
/** Compressed, in bytes: what the first screen loads, and everything. */
const FIRST_MAX = 70_000
const ALL_MAX = 150_000

export async function writePage(root, compiled) {
  const { outputFiles, metafile } = await build({
    entryPoints: { main: './src/dashboard/ui/main.tsx', icon: './src/dashboard/ui/icon.svg' },
    loader: { '.svg': 'copy' },
    absWorkingDir: root,
    bundle: true,
    splitting: true,
    minify: true,
    write: false,
    metafile: true,
    format: 'esm',
    target: ['es2022', 'chrome110', 'firefox115', 'safari16'],
    jsx: 'automatic',
    jsxImportSource: 'preact',
    outdir: join(compiled, 'page'),
    entryNames: '[name]-[hash]',
    chunkNames: '[name]-[hash]',
    legalComments: 'none',
    logLevel: 'warning',
  })
  const files = outputFiles.map(({ path, contents }) => {
    const name = basename(path)
    const packed = gzipSync(contents, { level: 9 })
    return { name, type: TYPES[name.slice(name.lastIndexOf('.') + 1)], packed }
  })
  checkSizes(files, Object.values(metafile.outputs))
  const entries = files.map(({ name, type, packed }) => [name, { type, gzip: packed.toString('base64') }])
  const text = `export const ASSETS = ${JSON.stringify(Object.fromEntries(entries))}\n`
  writeFileSync(join(compiled, 'src/dashboard/server/assets.js'), text)
}

function checkSizes(files, outputs) {
  // Whatever the entry imports statically is in the first screen.
  const later = new Set(
    outputs.flatMap(({ imports }) => imports.flatMap(({ kind, path }) => (kind === 'dynamic-import' ? path : []))),
  )
  const sizeOf = (chosen) => chosen.reduce((sum, { packed }) => sum + packed.length, 0)
  const first = sizeOf(files.filter(({ name }) => ![...later].some((path) => path.endsWith(`/${name}`))))
  const all = sizeOf(files)
  if (first > FIRST_MAX || all > ALL_MAX)
    throw new Error(
      `the dashboard's page has ${first} bytes for the first screen and ${all} in all; ${FIRST_MAX} and ${ALL_MAX} are allowed`,
    )
}
