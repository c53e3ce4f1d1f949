// The sandboxed processor of compute jobs. BullMQ stores JSON, so bytes travel as base64.
import compute from './handler.mjs'

export default async ({ data }) => compute({ ...data, bytes: Buffer.from(data.bytes, 'base64') }).toString('base64')
