/** Uses of option types that compile with 0.8.0 under `exactOptionalPropertyTypes`. This file is only type-checked. */
import type { ConnectOptions, EnqueueOptions, Holdfast, ListOptions, WorkerOptions } from 'holdfast'

export const withDefaults = (options: EnqueueOptions): { priority: number } => ({ priority: 0, ...options })

export const slotsOf = (options: Required<Pick<WorkerOptions, 'concurrency'>>): string => options.concurrency.toString()

export const toSettings = (options: ConnectOptions): { namespace?: string; pool?: { schema?: string } } => options

export const recording = (hf: Holdfast, calls: ListOptions[]): Pick<Holdfast, 'list'> => ({
  list(options = {}) {
    calls.push(options)
    return hf.list(options)
  },
})
