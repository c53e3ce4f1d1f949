/** Job definitions with failure hooks, and a helper that runs them and records the inputs of the hook jobs. */
import { defineJob, type Handler, type Holdfast, type HookInput, handle, PermanentError } from 'holdfast'

export const refund = defineJob<HookInput>('refund', { queue: 'hooks' })
export const restock = defineJob<HookInput>('restock', { queue: 'hooks' })
export const charge = defineJob<unknown>('charge', { onDead: refund, onCancelled: restock })

export const NO_RETENTION = { keepCompleted: 0, keepCancelled: 0, keepDead: 0 } as const

export function decline(): never {
  throw new PermanentError('card declined')
}

export type HookRun = HookInput & { readonly hook: string }

/** Runs maintenance and all ready jobs. Returns the hook jobs that ran, ordered by the id of the failed job. */
export async function runHooks(
  hf: Holdfast,
  handlers: readonly Handler[] = [],
  queues = ['default'],
): Promise<HookRun[]> {
  const runs: HookRun[] = []
  const recorders = [refund, restock].map((hook) =>
    handle(hook, (input) => void runs.push({ hook: hook.type, ...input })),
  )
  await hf.maintain()
  await hf.runUntilEmpty({
    handlers: [...recorders, ...handlers],
    queues: ['hooks', ...(handlers.length > 0 ? queues : [])],
  })
  return runs.sort((left, right) => (left.id < right.id ? -1 : 1))
}
