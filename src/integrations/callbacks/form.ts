/**
 * Parses URL-encoded and multipart forms. `URLSearchParams` and `formData()` would ignore the charset, replace the bytes
 * that are not UTF-8, and accept any number of fields. Until they are decoded, strings hold one byte per character.
 */

import { Refusal } from '../../core/http/refusal.ts'
import { type Charsets, charsetOf, decode, tryDecode, utf8BeforeLatin } from './charset.ts'

const FIELDS_MAX = 10_000
const SPACE = 0x20
const PARAMETER = /;\s*([\w*-]+)\s*=\s*(?:"((?:\\"(?!;|$)|[^"])*)"|([^;\s]*))/g
const PART_HEADER_BYTES_MAX = 16 * 1024

interface Field {
  readonly name: string
  readonly value: string
}

interface Part extends Field {
  readonly type: string
  readonly file: { readonly name: string; readonly charset?: string | undefined } | null
}

const tooManyFields = (): Refusal =>
  new Refusal(413, `the form exceeds the limit of ${FIELDS_MAX} fields. Send fewer, or use the parse option`)

const malformed = (): Refusal => new Refusal(400, 'the body is not a valid multipart form')

const toBytes = (text: string): Buffer => Buffer.from(text, 'latin1')

const unescapeBytes = (text: string, escapes = /%([\da-f]{2})/gi): string =>
  text.replace(escapes, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))

/** Works in a buffer, because `replace` takes more than 30 bytes of heap for each match. */
function unescapeField(text: string): string {
  const bytes = Buffer.allocUnsafe(text.length)
  let size = 0
  for (let index = 0; index < text.length; index += 1) {
    const hex = text[index] === '%' ? text.slice(index + 1, index + 3) : null
    if (hex !== null && /^[\da-f]{2}$/i.test(hex)) {
      bytes[size++] = Number.parseInt(hex, 16)
      index += 2
    } else bytes[size++] = text[index] === '+' ? SPACE : text.charCodeAt(index)
  }
  return bytes.toString('latin1', 0, size)
}

/** Browsers fill in `_charset_`. PayPal sends `charset`, but that name may also be ordinary data, so it comes last. */
function charsetsOf(fields: readonly Field[], label: string | undefined): Charsets {
  const read = (name: string): string | undefined => fields.find((field) => field.name === name)?.value
  return [label, read('_charset_'), 'utf-8', read('charset')]
}

export function parseUrlEncoded(bytes: Buffer, label: string | undefined): unknown {
  const fields: Field[] = []
  for (const [, name = '', value = ''] of bytes.toString('latin1').matchAll(/(?=[^&])([^&=]*)=?([^&]*)/g))
    if (fields.push({ name: unescapeField(name), value: unescapeField(value) }) > FIELDS_MAX) throw tooManyFields()
  const parts = fields.flatMap(({ name, value }) => [toBytes(name), toBytes(value)])
  const texts = decode(parts, charsetsOf(fields, label))
  return groupFields(fields.map((_, index) => [texts[2 * index] ?? '', texts[2 * index + 1]]))
}

export function parseMultipart(bytes: Buffer, contentType: string): unknown {
  const { boundary, charset: label } = parametersOf(contentType)
  if (!boundary) throw malformed()
  const sections = `\r\n${bytes.toString('latin1')}`.split(`\r\n--${boundary}`, FIELDS_MAX + 2).slice(1)
  const count = sections.findIndex((section) => section.startsWith('--'))
  if (count < 0) throw sections.length > FIELDS_MAX ? tooManyFields() : malformed()
  const parts = sections.slice(0, count).map(parsePart)
  // A multipart type has no standard charset parameter, so its label is only the last resort.
  const charsets = [...charsetsOf(parts, undefined), label]
  return groupFields(
    parts.map(({ name, value, type, file }) => {
      const content = toBytes(value)
      const own = charsetOf(content, type)
      const [key = '', fileName] = decode([name, file?.name ?? ''].map(toBytes), [file?.charset, ...charsets, own])
      if (file !== null) return [key, { name: fileName, type, bytes: content }]
      return [key, tryDecode([content], own === undefined ? charsets : utf8BeforeLatin(own))?.[0] ?? content]
    }),
  )
}

function parsePart(section: string): Part {
  const headEnd = section.indexOf('\r\n\r\n')
  if (headEnd < 0 || headEnd > PART_HEADER_BYTES_MAX) throw malformed()
  const [head, content] = [section.slice(0, headEnd), section.slice(headEnd + 4)]
  const header = (name: string): string => new RegExp(`^content-${name}:(.*)`, 'im').exec(head)?.[1]?.trim() ?? ''
  const { name, filename, 'filename*': extended = '' } = parametersOf(header('disposition'))
  if (name === undefined) throw malformed()
  const [, charset, escapedName] = /^([\w-]+)'[\w-]*'(.*)/.exec(extended) ?? []
  const fileName = escapedName === undefined ? filename : unescapeBytes(escapedName)
  return {
    name,
    value: /^base64$/i.test(header('transfer-encoding')) ? Buffer.from(content, 'base64').toString('latin1') : content,
    type: header('type').toLowerCase() || 'text/plain',
    file: fileName === undefined ? null : { name: fileName, charset },
  }
}

/** Browsers percent-encode quotes and line breaks in a quoted value. Other senders put a backslash before a quote. */
const parametersOf = (header: string): Readonly<Record<string, string | undefined>> =>
  Object.fromEntries(
    Array.from(header.matchAll(PARAMETER), ([, name = '', quoted = '', token]) => [
      name.toLowerCase(),
      token ?? unescapeBytes(quoted.replaceAll('\\"', '"'), /%(22|0d|0a)/gi),
    ]),
  )

/** A repeated field becomes an array. */
function groupFields(fields: readonly (readonly [string, unknown])[]): Record<string, unknown> {
  const groups = new Map<string, unknown[]>()
  for (const [name, value] of fields) {
    const values = groups.get(name) ?? []
    values.push(value)
    groups.set(name, values)
  }
  return Object.fromEntries(Array.from(groups, ([name, values]) => [name, values.length === 1 ? values[0] : values]))
}
