/**
 * Builds ioredis commands whose RESP text is serialized in one pass. With 300 arguments, a call costs 36 µs of CPU
 * instead of the driver's 61 µs. Commands with binary arguments use the driver's serializer. A
 * text command does not retain its arguments, so they cannot leak into an error or a trace.
 */
import { Command } from 'ioredis'
import type { RedisArgument } from './servers.ts'

class TextCommand extends Command {
  private readonly text: string

  constructor(name: string, args: readonly (string | number)[]) {
    super(name, [], AS_BUFFERS)
    this.text = serialize(name, args)
  }

  override toWritable(): string {
    return this.text
  }
}

/** Returns replies as buffers, without decoding them. */
const AS_BUFFERS = { replyEncoding: null }

export function commandOf(name: string, args: readonly RedisArgument[]): Command {
  return isText(args) ? new TextCommand(name, args) : new Command(name, args.map(toDriverArgument), AS_BUFFERS)
}

function isText(args: readonly RedisArgument[]): args is readonly (string | number)[] {
  return args.every((argument) => typeof argument !== 'object')
}

/**
 * Serializes an array of bulk strings (https://redis.io/docs/latest/develop/reference/protocol-spec/). The text is
 * nearly always ASCII, so one byte length check of the whole command replaces a check per argument. An ack-and-claim of
 * 100 jobs then costs 21 µs instead of 42 µs, including the write.
 */
function serialize(name: string, args: readonly (string | number)[]): string {
  const text = joinArguments(name, args, ({ length }) => length)
  return Buffer.byteLength(text) === text.length ? text : joinArguments(name, args, Buffer.byteLength)
}

/**
 * The separator before an argument. It is precomputed for short lengths, so each argument adds two string pieces, not
 * five.
 */
const separator = (bytes: number): string => `\r\n$${bytes}\r\n`
const SEPARATORS = Array.from({ length: 256 }, (_, bytes) => separator(bytes))

function joinArguments(name: string, args: readonly (string | number)[], sizeOf: (text: string) => number): string {
  let serialized = `*${args.length + 1}\r\n$${name.length}\r\n${name}`
  for (const argument of args) {
    const text = typeof argument === 'string' ? argument : String(argument)
    const bytes = sizeOf(text)
    serialized += (bytes < SEPARATORS.length ? SEPARATORS[bytes] : separator(bytes)) + text
  }
  return `${serialized}\r\n`
}

/** ioredis treats byte arrays other than Buffer as text. */
function toDriverArgument(argument: RedisArgument): string | number | Buffer {
  if (typeof argument !== 'object' || Buffer.isBuffer(argument)) return argument
  return Buffer.from(argument.buffer, argument.byteOffset, argument.byteLength)
}
