/** The idempotency key of a step. It must never change between releases, because external systems have stored it. */
import { hash } from 'node:crypto'
import type { JobId } from '../core/job.ts'

/** The SHA-256 of the job ID and the step name, as 43 base64url characters. A job ID never contains a line break. */
export const stepKey = (id: JobId, name: string): string => hash('sha256', `${id}\n${name}`, 'base64url')
