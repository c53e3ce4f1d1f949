/** The page: its document, which says who looks and what to ask for first, and the files that the build made. */
import { gunzipSync } from 'node:zlib'
import type { Session } from '../api.ts'
import { ASSETS } from './assets.js'
import { HEADERS } from './reply.ts'

const POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self'",
  "connect-src 'self'",
  "font-src 'self'",
  "base-uri 'self'",
  "form-action 'none'",
  "frame-ancestors 'none'",
  "require-trusted-types-for 'script'",
].join('; ')

/** Of what the page begins with; the rest is loaded by that. */
const namesOf = (kind: string): string[] =>
  Object.keys(ASSETS).filter((name) => /^(main|icon)-/.test(name) && name.endsWith(kind))

/** What the script imports, which a browser would ask for only when it has read that. */
const SHARED = Object.keys(ASSETS).filter((name) => name.startsWith('chunk-'))

const escaped = (text: string): string => text.replace(/[&"<>]/g, (sign) => `&#${sign.charCodeAt(0)};`)

/** `basePath` holds nothing that would need to be escaped. `data`: a path of the data API. */
export function pageAt(basePath: string, session: Session, data: string | null): Response {
  const links = [
    ...namesOf('.svg').map((name) => `<link rel="icon" type="image/svg+xml" href="assets/${name}">`),
    ...namesOf('.css').map((name) => `<link rel="stylesheet" href="assets/${name}">`),
    ...SHARED.map((name) => `<link rel="modulepreload" href="assets/${name}">`),
    ...namesOf('.js').map((name) => `<script type="module" src="assets/${name}"></script>`),
    ...(data === null ? [] : [`<link rel="preload" as="fetch" crossorigin href="api/${escaped(data)}">`]),
  ]
  const text = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<base href="${basePath}/">
<title>Holdfast</title>
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="holdfast-session" content="${escaped(JSON.stringify(session))}">
${links.join('\n')}
</head>
<body></body>
</html>
`
  const headers = { ...HEADERS, 'content-type': 'text/html; charset=utf-8', 'content-security-policy': POLICY }
  return new Response(text, { headers })
}

/** null: there is none of this name. Its name changes with what is in it, so it is kept for a year. */
export function fileOf(name: string, { gzip }: { readonly gzip: boolean }): Response | null {
  const file = Object.hasOwn(ASSETS, name) ? ASSETS[name] : undefined
  if (file === undefined) return null
  const packed = Buffer.from(file.gzip, 'base64')
  const headers = {
    ...HEADERS,
    'cache-control': 'private, max-age=31536000, immutable',
    'content-type': `${file.type}; charset=utf-8`,
    vary: 'accept-encoding',
  }
  return gzip
    ? new Response(packed, { headers: { ...headers, 'content-encoding': 'gzip' } })
    : new Response(gunzipSync(packed), { headers })
}
