/** Converts the body of a callback to a value by its content type. */

import { consumed } from '../../core/http/body-bytes.ts'
import { BODY_FORM_HEADER } from '../../core/http/conventions.ts'
import { Refusal } from '../../core/http/refusal.ts'
import type { RequestBody } from '../../core/http/request-body.ts'
import { isIntegerText } from '../../core/values/json-text.ts'
import { type Charsets, charsetOf, decode, utf8BeforeLatin, xmlCharsetOf } from './charset.ts'
import { parseMultipart, parseUrlEncoded } from './form.ts'

const JSON_TYPE = /[/+]json$/
const TEXT_TYPE = /^text\/|[/+]xml$/
const OTHER_CHARSET = /("_?charset_?":"|^<\?xml[^>]*encoding=["'])(?!utf)/i
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g

const malformed = (): Refusal => new Refusal(400, 'the body does not match its content type or charset')

export function parseBody(body: RequestBody, headers: Headers): unknown {
  if (body.bytes.length === 0) return null
  try {
    return parseByType(body, headers.get('content-type') ?? '', headers.get(BODY_FORM_HEADER))
  } catch (error) {
    // The parser's own message would copy a part of the body into the log.
    throw error instanceof Refusal ? error : malformed()
  }
}

/** `form` is set if a body parser has read the request, and the adapter has rebuilt the body. */
function parseByType(body: RequestBody, contentType: string, form: string | null): unknown {
  const { bytes } = body
  const type = contentType.replace(/;.*/s, '').trim().toLowerCase()
  if (type === 'multipart/form-data') {
    if (form !== null) throw consumed()
    return body.parseText(() => parseMultipart(bytes, contentType))
  }
  const label = form === null ? charsetOf(bytes, contentType) : 'utf-8'
  const isJson = JSON_TYPE.test(type)
  if (form !== null && !isJson && wasMisread(body.parseText(String))) throw consumed()
  const read = (charsets: Charsets): string => decode([bytes], charsets).join('')
  if (form === 'parsed' || isJson) return parseJson(body, () => read(utf8BeforeLatin(label)), form === 'parsed')
  if (type === 'application/x-www-form-urlencoded') return body.parseText(() => parseUrlEncoded(bytes, label), '%')
  if (!TEXT_TYPE.test(type)) return bytes
  const declared = xmlCharsetOf(bytes)
  return body.parseText(() => read(label === undefined ? utf8BeforeLatin(declared) : [label, declared]))
}

/** A body parser ignores a charset that the body names. It replaces the bytes that are not UTF-8, or leaves them escaped. */
const wasMisread = (text: string): boolean => OTHER_CHARSET.test(text) && /\ufffd|%[89a-f][\da-f]/i.test(text)

const fitsNumber = (text: string): boolean => !isIntegerText(text) || Number.isSafeInteger(Number(text))

/** A 64-bit id becomes a string. Rounding would corrupt it, and the sender cannot react to a rejection. */
function parseJson(body: RequestBody, read: () => string, isRebuilt: boolean): unknown {
  const { value, changedNumber } = body.parseJson({ decode: read, acceptsNumber: fitsNumber, depthStatus: 413 })
  if (value === undefined) throw malformed()
  if (changedNumber === null) return value
  if (isRebuilt) throw consumed()
  return body.reparseJson(() => read().replace(STRING_OR_NUMBER, (token) => (fitsNumber(token) ? token : `"${token}"`)))
}
