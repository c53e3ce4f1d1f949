/** Inspects the numbers, keys, depth and memory needs of JSON text before it is parsed. Browsers load this file too. */

/** Upper estimates of what V8 allocates for an object or array, for a key or value in it, and for a character. */
const CONTAINER_BYTES = 96
const ENTRY_BYTES = 24
const CHAR_BYTES = 2
/** V8 stores integer keys in an array with gaps, so `{"34":0}` has 35 slots. */
const INDEX_KEY_BYTES = 224
const INDEX_KEY = /"(?:(?:\\u003)?\d){1,10}"/y
/** A double keeps every decimal number of this many digits, and is identified by `DOUBLE_DIGITS_MAX` digits. */
const EXACT_DIGITS = 15
const DOUBLE_DIGITS_MAX = 17
const NUMBER = /-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/y
const SHOWN_CHARS = 40

export const DUPLICATE_KEY = 'the key appears twice in its object; remove one of the values'

export interface JsonNumber {
  /** The number as it is written, shortened for a message. */
  readonly text: string
  /** Where the number is, such as `input.items[2].id`. Empty if it is the whole value. */
  readonly path: string
}

export interface JsonLimits {
  readonly depth: number
  readonly heapBytes: number
  /** The memory that counts for each character. Set it to 0 if the text is counted elsewhere. */
  readonly charBytes?: number
  /** Checks a number that is long or has an exponent. Default: `isExactNumber`. */
  readonly acceptsNumber?: (text: string) => boolean
}

export interface JsonScan {
  /** The limit that ended the scan early, if any. */
  readonly exceeded: 'depth' | 'heapBytes' | null
  /** An estimate of the size of the parsed value. Many small objects take twenty times the size of their JSON. */
  readonly heapBytes: number
  /** The first number that was not accepted. */
  readonly changedNumber: JsonNumber | null
  /** The path of the first key that an object has twice. Parsing would keep only its last value. */
  readonly duplicateKey: string | null
}

/** Takes linear time, and accepts invalid JSON, for which only the limits are meaningful. */
export function scanJson(json: string, limits: JsonLimits): JsonScan {
  const { acceptsNumber = isExactNumber, charBytes = CHAR_BYTES } = limits
  /** For each open container, the current index or the current key in quotes. */
  const path: (number | string)[] = []
  let [stringStart, stringEnd] = [0, 0]
  let heapBytes = json.length * charBytes
  let changedNumber: JsonNumber | null = null
  let duplicateKey: string | null = null
  /** The keys of each open object, by depth. */
  const keys: (Set<string> | undefined)[] = []
  for (let index = 0; index < json.length; index += 1) {
    const char = json[index] as string
    if (char === '"') {
      stringStart = index
      for (index += 1; index < json.length && json[index] !== '"'; index += 1) if (json[index] === '\\') index += 1
      stringEnd = index + 1
    } else if (char === '[' || char === '{') {
      heapBytes += CONTAINER_BYTES
      if (path.push(char === '[' ? 0 : '') > limits.depth)
        return { exceeded: 'depth', heapBytes, changedNumber, duplicateKey }
      keys[path.length] = undefined
    } else if (char === ']' || char === '}') path.pop()
    else if (char === ',' || char === ':') {
      heapBytes += char === ':' ? keyBytes(json, stringStart) : ENTRY_BYTES
      const current = path.pop() ?? ''
      path.push(typeof current === 'number' ? current + 1 : json.slice(stringStart, stringEnd))
      if (char === ':' && duplicateKey === null && !addKey(keys, path)) duplicateKey = pathText(path)
      // Invalid JSON can have any number of colons after one long string, which must be read only once.
      stringStart = stringEnd
    } else if (char === '-' || (char >= '0' && char <= '9')) {
      NUMBER.lastIndex = index
      const text = NUMBER.exec(json)?.[0] ?? char
      index += text.length - 1
      const mayChange = text.length > EXACT_DIGITS || /e/i.test(text)
      if (changedNumber === null && mayChange && !acceptsNumber(text))
        changedNumber = { text: shorten(text), path: pathText(path) }
    }
    if (heapBytes > limits.heapBytes) return { exceeded: 'heapBytes', heapBytes, changedNumber, duplicateKey }
  }
  return { exceeded: null, heapBytes, changedNumber, duplicateKey }
}

function keyBytes(json: string, start: number): number {
  INDEX_KEY.lastIndex = start
  return INDEX_KEY.test(json) ? INDEX_KEY_BYTES : ENTRY_BYTES
}

/** Records the last key of the path. Returns false if its object already has that key. */
function addKey(keys: (Set<string> | undefined)[], path: readonly (number | string)[]): boolean {
  const siblings = keys[path.length] ?? new Set()
  keys[path.length] = siblings
  const quoted = String(path.at(-1))
  const { size } = siblings
  try {
    return siblings.add(quoted.includes('\\') ? JSON.parse(quoted) : quoted.slice(1, -1)).size > size
  } catch {
    // This ends the search. The caller reports the syntax error when it parses the text.
    return false
  }
}

const pathText = (path: readonly (number | string)[]): string => path.map(pathSegment).join('').replace(/^\./, '')

const shorten = (text: string): string => (text.length > SHOWN_CHARS ? `${text.slice(0, SHOWN_CHARS)}…` : text)

const pathSegment = (segment: number | string): string =>
  typeof segment === 'number' ? `[${segment}]` : `.${shorten(segment.slice(1, -1))}`

export const isIntegerText = (text: string): boolean => /^-?\d+$/.test(text)

/**
 * True if JavaScript prints the number back with the same decimal value. A fraction can also be a double in the longer
 * form that C prints, such as 0.10000000000000001.
 */
export function isExactNumber(text: string): boolean {
  const value = Number(text)
  if (!Number.isFinite(value)) return false
  const written = toDecimal(text)
  const equals = (printed: string): boolean => {
    const { digits, exponent } = toDecimal(printed)
    return digits === written.digits && (digits === '' || exponent === written.exponent)
  }
  if (equals(String(value))) return true
  const { length } = written.digits
  return !isIntegerText(text) && length <= DOUBLE_DIGITS_MAX && equals(value.toPrecision(length))
}

/** Returns the significant digits of a number, which are empty for zero, and the exponent of the first one. */
function toDecimal(text: string): { readonly digits: string; readonly exponent: number } {
  const [mantissa = '', exponent = '0'] = text.replace(/^-/, '').split(/e/i)
  const [whole = '', fraction = ''] = mantissa.split('.')
  const allDigits = whole + fraction
  const start = allDigits.search(/[1-9]|$/)
  let end = allDigits.length
  while (end > start && allDigits[end - 1] === '0') end -= 1
  return { digits: allDigits.slice(start, end), exponent: Number(exponent) + whole.length - start }
}

/** Says why a number that `isExactNumber` has rejected cannot be stored. */
export function describeChange(text: string): string {
  const problem = /e[+-]?\d{3}/i.test(text) ? 'is out of range for a number' : 'has more digits than a number can hold'
  return `${text} ${problem}; pass it as a quoted string`
}
