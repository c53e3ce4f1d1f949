/** Masks credentials in the text of failures and log lines. The tests of the CLI's text cover plain URLs. */
import { expect, it } from 'vitest'
import { toFailure } from '#dist/src/core/failure.js'
import { loggedLine } from '#dist/src/core/values/log-fields.js'
import { maskedStart } from '#dist/src/core/values/secret-text.js'

const mask = (text: string): string => maskedStart(text, text.length)

it.each([
  ["postgres://app:a/b?c#d'e@db/shop", 'postgres://***@db/shop'],
  ['postgres://app:/Zm9v+YmFy@db/shop', 'postgres://***@db/shop'],
  ['rediss://:12/ab:c@d/e@cache:6379/0', 'rediss://***@cache:6379/0'],
  ['mongodb+srv://app:7#a@db/shop', 'mongodb+srv://***@db/shop'],
  ['postgres://app:1/a@db/shop?password=b@c', 'postgres://***@db/shop?password=***'],
  ['redis://:1/a@one|redis://:2/b@two', 'redis://***@one|redis://***@two'],
  ['https://app:+a/b@proxy', 'https://***@proxy'],
  ['redis://:p@ss@cache:6379', 'redis://***@cache:6379'],
  ['https://token@git.example.org/a.git', 'https://***@git.example.org/a.git'],
  ['http://CORP\\ada@corp:a,b@proxy', 'http://***@proxy'],
  ['sqlserver://db:1433;user=app;password=abc', 'sqlserver://db:1433;user=app;password=***'],
  ['GET /a.png?X-Amz-Expires=60&X-Amz-Signature=abc', 'GET /a.png?X-Amz-Expires=60&X-Amz-Signature=***'],
  ['GET /a.png?sp=r&sig=abc&api-key=def&id_token=ghi', 'GET /a.png?sp=r&sig=***&api-key=***&id_token=***'],
  ['POST /oauth?refresh_token=abc', 'POST /oauth?refresh_token=***'],
  ['GET /v1?page=2&api_key=abc&access_token=def failed', 'GET /v1?page=2&api_key=***&access_token=*** failed'],
  ['{"Authorization":"Basic YTpi=="}', '{"Authorization":"Basic ***"}'],
  ['GET /v1/generate?key=abc&page=2', 'GET /v1/generate?key=***&page=2'],
  ['curl -H "x-api-key: abc" -H "PRIVATE-TOKEN: def"', 'curl -H "x-api-key: ***" -H "PRIVATE-TOKEN: ***"'],
  ['x-api-key: sk!ab#c@d, status 401', 'x-api-key: ***, status 401'],
  ['SignedHeaders=host;x-amz-date, Signature=fe5f80f7', 'SignedHeaders=host;x-amz-date, Signature=***'],
  ['Authorization: Token abc', 'Authorization: Token ***'],
  ['authorization: lin_api_0123456789abcdef', 'authorization: ***'],
  ['curl -H authorization: lin_api_0123456789abcdef', 'curl -H authorization: ***'],
  ['curl --header authorization: lin_api_0123456789abcdef', 'curl --header authorization: ***'],
  [String.raw`GET /\r\nauthorization: lin_api_0123456789abcdef`, String.raw`GET /\r\nauthorization: ***`],
  [
    String.raw`"GET /\r\nX-Auth-Token: abc\r\nCookie: a=b; c=d\r\n"`,
    String.raw`"GET /\r\nX-Auth-Token: ***\r\nCookie: ***\r\n"`,
  ],
  ["{ 'x-goog-api-key': 'abc' }", "{ 'x-goog-api-key': '***' }"],
  ["host=db password=abc sslpassword='d e' user=app", 'host=db password=*** sslpassword=*** user=app'],
  ['"PGPASSWORD=abc psql"', '"PGPASSWORD=*** psql"'],
])('masks %s', (text, masked) => {
  expect([mask(text), mask(masked)]).toEqual([masked, masked])
})

it.each([
  'http://localhost:4873/@scope/name',
  'postgres://db:5432/shop?user=app@server',
  'file://C:/app/node_modules/@scope/name',
  'webpack://app:./node_modules/@scope/name',
  'http://localhost:<port>/users/@me',
  '<a>mysql://db:3306/shop</a><b>ada@example.org</b>',
  'http://[::1]:80/@scope/name',
  'https://example.org/?to=a@example.org',
  'Acme,https://example.org,ada@example.org',
  '<a href=https://example.org>ada@example.org</a>',
  JSON.stringify('https://example.org\nada@example.org'),
  'at run (file:///C:/app/node_modules/@scope/name/index.js:1:2)',
  'Basic authentication failed for a@example.org',
  'duplicate key=7; sort;key=name',
  'authorization: denied, invalid cookie: too large',
  'Card authorization: auth_1N3x9aB7cD8eF0gH declined',
  'preauthorization: ch_3MmlLrLkdIwHu7ix0snN0B15, payment authorization: amount=500',
  'UPDATE users SET password = $1',
  '{"x-api-key":null,"x-ratelimit-remaining-tokens":"7","max-token":"7"}',
])('leaves %s unchanged', (text) => {
  expect(mask(text)).toBe(text)
})

it.each([
  { token: 412, key: 'a/b', email: 'ada@example.org' },
  { options: { token: 12, model: 'small' } },
  { options: { headers: true, delimiter: ',' } },
  { client: { name: 'Acme', auth: true }, config: { retries: 3, password: null } },
  { headers: ['id', 'name'], token: 7 },
])('logs the ordinary fields %j unchanged', (fields) => {
  expect(loggedLine(fields, '').fields).toEqual(fields)
})

it.each([{ password: 1234 }, { token: 'abc' }, { auth: { user: 'app' } }, new Request('http://localhost')])(
  'leaves out the configuration %j',
  (config) => {
    expect(loggedLine({ config }, '').fields).toEqual({})
  },
)

it('leaves out a secret header that is given as a pair', () => {
  const headers = [
    ['Authorization', 'Bearer abc'],
    ['accept', 'text/csv'],
  ]
  expect(loggedLine({ headers }, '').fields).toEqual({ headers: [['accept', 'text/csv']] })
})

it('leaves no part of a password at the cut of a long text', () => {
  for (let padding = 0; padding < 40; padding += 1) {
    const textCutAt = (limit: number): string => `${' '.repeat(limit - padding)}postgres://app:QQQQQQQQQQ@db/shop`
    const shown = [toFailure(new Error(textCutAt(2_000))).message, loggedLine({ text: textCutAt(16_384) }, '')]
    expect(JSON.stringify(shown)).not.toContain('Q')
  }
})

// A pattern that takes quadratic time would need hours for these.
it.each(['a', 'a://', 'a://b:c', 'a://b:c/', 'redis://b:', ':', ',', '@', '1', '?token', 'authorization: ', '\\'])(
  'masks many times %s',
  (unit) => {
    for (const start of ['', 'a://', 'a://b:', 'redis://b:', '?token='])
      expect(mask(`${start}${unit.repeat(200_000)} a://b:QQ@c`)).not.toContain('Q')
  },
)
