/** Tests how the usage in a stored worker record is read. */
import { describe, expect, it } from 'vitest'
import { readWorker, writeWorker } from '#dist/src/backends/shared/worker-record.js'
import { heartbeatOf } from '../../support/protocol.ts'

describe('a heartbeat', () => {
  it('is read without the new fields, and with malformed ones', () => {
    const read = (fields: object) => readWorker('w', writeWorker({ ...heartbeatOf('w'), ...fields }), 0)
    const expected = { ...heartbeatOf('w'), heartbeatAgoMs: 0 }
    expect(read({})).toEqual([expected])
    const malformed = { memoryMb: 'much', resources: 3, pools: [null, { kind: 'vm' }], limitedHandlers: [{ type: 1 }] }
    expect(read(malformed)).toEqual([{ ...expected, pools: [], limitedHandlers: [] }])
  })
})
