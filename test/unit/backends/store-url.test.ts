/** Tests how the URL of a store is parsed. */
import { expect, test } from 'vitest'
import { parseStoreUrl } from '#dist/src/backends/open.js'
import { parseRedisUrl } from '#dist/src/backends/redis/connection/url.js'
import { targetOf } from '#dist/src/backends/redis/connection/wiring.js'

test.each([' memory:x ', '"memory:x"', "'memory:x'\r", 'memory:x\r\n', new URL('memory:x')])('trims %o', (url) => {
  expect(parseStoreUrl(url)).toEqual({ kind: 'memory', name: 'x' })
})

test('accepts a URL object', () => {
  expect(parseStoreUrl(new URL('redis://u:p%40@h:1/2'))).toEqual(parseStoreUrl('redis://u:p%40@h:1/2'))
})

test('sends the Redis host as TLS server name unless the URL sets one', () => {
  const tlsOf = (url: string, host?: string) =>
    targetOf(parseRedisUrl(url), host === undefined ? undefined : { host, port: 1 }).driver.tls
  expect(tlsOf('rediss://cache.example.org')).toEqual({ servername: 'cache.example.org' })
  expect(tlsOf('rediss+cluster://a', 'node-1.example.org')).toEqual({ servername: 'node-1.example.org' })
  expect(tlsOf('rediss://10.0.0.7')).toEqual({})
  expect(tlsOf('rediss://10.0.0.7?servername=x')).toEqual({ servername: 'x' })
  expect(tlsOf('redis://h')).toBeUndefined()
})
