/** The parts of a search by input that the CLI cannot reach through the public API. */

import { PacedReader } from '../../actors/kernel/paced-reader.ts'
import type { JobId } from '../../core/job.ts'
import type { ListOptions } from '../../definitions/job-requests.ts'
import { type InputTexts, readInputTexts } from '../../observe/inputs/input-reads.ts'
import { clientInternals } from '../client-internals.ts'
import { parseList } from './job-list.ts'

export const readInputs = (client: object, ids: readonly JobId[], reader?: PacedReader): InputTexts =>
  readInputTexts(ids, clientInternals(client).engine.backend, { reader })

export const newPacedReader = (client: object): PacedReader => new PacedReader(clientInternals(client).engine.backend)

/** Validates the options as `hf.list` does, and returns their limit or its default. */
export const pageLimitOf = (options: ListOptions): number => parseList({ ...options, cursor: null }).limit
