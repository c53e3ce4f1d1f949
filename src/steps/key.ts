/** The idempotency key of a step. It is the same in every release: what it does elsewhere was keyed by it. */
import { hash } from 'node:crypto'
import type { JobId } from '../core/job.ts'

/** SHA-256 of job and name, 43 characters of `A-Z a-z 0-9 - _`. An id has no line break. */
export const stepKey = (id: JobId, name: string): string => hash('sha256', `${id}\n${name}`, 'base64url')
