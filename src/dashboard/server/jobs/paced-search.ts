/**
 * Paces the requests of all job searches on one client. They take their steps one at a time, so that many browser tabs
 * load the store no more than one does. The server holds a request until its step may run.
 */

import { PacedReader } from '../../../actors/kernel/paced-reader.ts'
import type { DataSource } from '../../../admin/data-source.ts'

/** Well below the timeouts of the page and of common proxies. */
const WAIT_MAX_MS = 5_000

const readers = new WeakMap<DataSource, PacedReader>()

export function searchReaderOf(source: DataSource): PacedReader {
  const reader = readers.get(source) ?? new PacedReader(source.explainReader.backend)
  readers.set(source, reader)
  return reader
}

/** Returns null if the step had no turn in time. The caller then returns its cursor, so that the client asks again. */
export function pacedStep<Result>(source: DataSource, step: () => Promise<Result>): Promise<Result | null> {
  const { clock } = source.explainReader.backend
  const deadline = clock.monotonic() + WAIT_MAX_MS
  return searchReaderOf(source).inTurn(step, () => clock.monotonic() >= deadline)
}
