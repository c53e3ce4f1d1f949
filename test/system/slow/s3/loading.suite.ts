/** Loads `holdfast/blobs` in each module format and bundle, with and without the optional AWS SDK. */
import { cpSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'esbuild'
import { beforeAll, describe, expect, it } from 'vitest'
import { clientOptions } from '../../../../scripts/seaweedfs.mjs'
import { startNode, temporaryFolder } from '../../../support/cli.ts'
import { BUCKET } from '../../../support/servers/s3-server.ts'
import { DIST, RECIPES, ROOT } from '../../bundle/bundle.ts'
import { prefix, proxy } from './bucket.ts'

const [project, outside] = [temporaryFolder(), temporaryFolder()]
const modules = join(project, 'node_modules')

beforeAll(() => {
  mkdirSync(join(modules, 'holdfast'), { recursive: true })
  cpSync(join(ROOT, 'package.json'), join(modules, 'holdfast/package.json'))
  // Through a link, the package would find the SDK of this repository.
  cpSync(DIST, join(modules, 'holdfast/dist'), { recursive: true, filter: (path) => !/\.(map|c?ts)$/.test(path) })
})

function writeApp(extension: 'mjs' | 'cjs', hasSdk: boolean): string {
  const load = (names: string, from: string): string =>
    extension === 'mjs' ? `import { ${names} } from '${from}'` : `const { ${names} } = require('${from}')`
  const client = hasSdk ? `new S3Client(${JSON.stringify(clientOptions(proxy.port))})` : '{ send() {} }'
  const path = join(project, `app.${extension}`)
  writeFileSync(
    path,
    `${load('fileBlobs, s3Blobs', 'holdfast/blobs')}
    ${hasSdk ? load('S3Client', '@aws-sdk/client-s3') : ''}
    const stores = [fileBlobs('${prefix}'), s3Blobs({ client: ${client}, bucket: '${BUCKET}', prefix: '${prefix}' })]
    const roundTrip = (blobs) =>
      blobs.put('a/b', Buffer.from('stored')).then(() => blobs.get('a/b')).then(String, (error) => error.code ?? error)
    Promise.all(stores.map(roundTrip)).then((results) => console.log(...results))`,
  )
  return path
}

describe.each([
  ['without the AWS SDK', false, 'stored DEPENDENCY_MISSING\n'],
  ['with the AWS SDK', true, 'stored stored\n'],
])('holdfast/blobs %s', (_, hasSdk, expected) => {
  beforeAll(() => {
    rmSync(join(modules, '@aws-sdk'), { force: true })
    if (hasSdk) symlinkSync(join(ROOT, 'node_modules/@aws-sdk'), join(modules, '@aws-sdk'))
  })

  async function expectOutput(...args: string[]): Promise<void> {
    const { stdout, stderr } = await startNode(args, { cwd: outside, env: { NODE_PATH: '' } }).ended
    expect(stdout, stderr).toBe(expected)
  }

  it('loads as an ES module', () => expectOutput(writeApp('mjs', hasSdk)))

  it('loads as CommonJS', () => expectOutput('--no-experimental-require-module', writeApp('cjs', hasSdk)))

  it.each(Object.entries(RECIPES))('loads in a bundle of format %s', async (_format, recipe) => {
    const outfile = join(outside, `app${recipe.outExtension['.js']}`)
    const entryPoints = [writeApp('mjs', hasSdk)]
    const { warnings } = await build({ ...recipe, entryPoints, outfile, bundle: true, minify: true, platform: 'node' })
    expect(warnings).toEqual([])
    await expectOutput(outfile)
  })
})
