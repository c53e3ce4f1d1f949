/** `durableWriter`, which wraps the writer of `createUIMessageStream`. */
import { invalidArgument } from '../../core/errors.ts'
import type { JobContext } from '../../definitions/job-context.ts'
import { AgentRun } from './agent-run.ts'
import { appendChunk, isTransient } from './chat/chunks.ts'
import { checkArguments } from './errors.ts'
import { toJson } from './event-stream.ts'
import type { Part } from './sdk.ts'

/**
 * Wraps the writer of `createUIMessageStream` for use in durable tools. The parts that a tool writes are stored with its
 * result, and are written again when a later run skips the tool. Call it in the handler, before the tools run.
 */
export function durableWriter<Chunk>(
  ctx: JobContext<unknown>,
  writer: { write(chunk: Chunk): void },
): { write(chunk: Chunk): void } {
  const run = AgentRun.of(ctx)
  checkArguments(() => {
    if (run.chat === null || run.scope.key !== null)
      throw invalidArgument('ctx', 'call durableWriter in the handler of handleChat, outside its tools')
    run.chat.write = (chunk) => writer.write(chunk as Chunk)
  })
  return {
    write(chunk) {
      const { key, written } = run.scope
      if (key !== null && !isTransient(chunk as Part)) remember(written, JSON.parse(toJson(chunk)))
      writer.write(chunk)
    },
  }
}

/** A data part replaces the earlier one with its id, so only the latest version is stored. */
function remember(written: Part[], chunk: Part): void {
  const canReplace = chunk.type.startsWith('data-') && chunk.id !== undefined
  const index = canReplace ? written.findIndex(({ type, id }) => type === chunk.type && id === chunk.id) : -1
  if (index < 0) appendChunk(written, chunk)
  else written[index] = chunk
}
