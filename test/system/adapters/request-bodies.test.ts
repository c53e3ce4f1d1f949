/** Checks that every HTTP route reads its body with `withBody`, and survives large bodies with a small heap. */
import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { startNode } from '../../support/cli.ts'

const SOURCE = new URL('../../../src/', import.meta.url)
const sources = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.ts'))
  .map((path) => ({
    file: path.replaceAll('\\', '/'),
    code: readFileSync(new URL(path, SOURCE), 'utf8').replace(/^\s*(?:\/\/|\/?\*).*/gm, ''),
  }))

const RECEIVES_REQUESTS = /\bRequest\b(?!<)|\bIncomingMessage\b|\bWebHandler\b|'node:http[s2]?'/
const BODY_READS = [
  /(?<!response|metrics)\.(?:json|text|formData|arrayBuffer|blob|bytes)(?:\?\.)?\(\)/,
  /\b(?:req|request|incoming|raw)(?:\.clone\(\))?\.(?:body|iterator|pipe|read)\b/,
  /\bbody\b[^{}\n]*\}(?:: Request\b(?!<)| = (?:req|request)\b)/,
  /\.on\('(?:data|readable)'|for await \(.* of (?:req|request|incoming)\)|stream\/consumers|\breadBytes\(/,
]
const readsIn = (code: string): string[] => BODY_READS.flatMap((read) => code.match(new RegExp(read, 'g')) ?? [])

test.each([
  'await request.clone().json()',
  'request.body.getReader()',
  'function read({ body, headers }: Request) {',
  "incoming.on('data', collect)",
  'for await (const chunk of req) {',
])('recognizes `%s` as reading a body', (code) => {
  expect(readsIn(code)).not.toEqual([])
})

test('no route reads a body without withBody', () => {
  const reads = sources
    .filter(({ file, code }) => !file.startsWith('core/http/') && RECEIVES_REQUESTS.test(code))
    .flatMap(({ file, code }) => readsIn(code).map((read) => `${file}: ${read}`))
  // These adapters pass the framework's cached body, or the unread stream, on to a route.
  expect(reads.sort()).toEqual([
    'integrations/adapters/hono.ts: .arrayBuffer?.()',
    'integrations/adapters/hono.ts: .text()',
    'integrations/adapters/http-exchange.ts: incoming.iterator',
  ])
})

test('every route and adapter refuses the bodies that would exhaust its heap', async () => {
  const program = fileURLToPath(new URL('./body-routes.mjs', import.meta.url))
  const { stdout, stderr } = await startNode(['--max-old-space-size=64', program]).ended
  expect(stdout, stderr).toContain('{"routes"')
  const accepted = expect.toBeOneOf([200, 201, 204])
  const statuses = {
    ...{ objects: 413, gzip: 413, integerKeys: 413, wideText: 413, endless: 413, deep: 400, broken: 503 },
    ...{ busy: 503, smallWhileBusy: accepted, large: accepted },
  }
  const routes = sources.filter(({ code }) => /\bwithBody\(/.test(code))
  const adapters = sources.filter(
    ({ file, code }) => /^integrations\/adapters\//.test(file) && /export \w+ dashboard\b/.test(code),
  )
  expect(JSON.parse(stdout.slice(stdout.indexOf('{"routes"')))).toEqual({
    routes: {
      ...Object.fromEntries(routes.map(({ file }) => [file, statuses])),
      'integrations/callbacks/callbacks.ts': { ...statuses, deep: 413 },
    },
    adapters: Object.fromEntries(adapters.map(({ file }) => [file.split(/[/.]/)[2], 413])),
    others: { spaces: 200, form: 413, multipart: 413, text: 413, binary: 200, binaryWhileBusy: 503, cloned: 413 },
  })
})
