/** Tests the lease table that the main thread shares with the renewal thread. */

import { describe, expect, test } from 'vitest'
import { LeasePage, LeaseTable } from '#dist/src/backends/lease/lease-table.js'
import { fc } from '../../support/fast-check.ts'

interface Sides {
  readonly board: LeaseTable
  /** The pages as the renewal thread sees them. */
  readonly pages: LeasePage[]
}

function sides(): Sides {
  const pages: LeasePage[] = []
  const board = new LeaseTable(5, (memory) => pages.push(new LeasePage(memory)))
  return { board, pages }
}

const lease = (n: number) => ({ id: `lane/${n}`, token: `${1_764_000_000_000_000 + n}:worker-${n}:nonce.${n}` })
const seen = ({ pages }: Sides) => pages.flatMap((page) => page.readLeases()).map(({ id, token }) => `${id} ${token}`)
const only = ({ pages }: Sides) => {
  const [first] = pages.flatMap((page) => page.readLeases().map((each) => ({ page, lease: each })))
  if (first === undefined) throw new Error('nothing is held')
  return first
}

describe('the lease table', () => {
  test('lists exactly the current leases, across any number of pages', () => {
    const act = fc.record({ put: fc.boolean(), pick: fc.nat() })
    fc.assert(
      fc.property(fc.array(act, { minLength: 1, maxLength: 1_500 }), (acts) => {
        const both = sides()
        const held = new Map<number, string>()
        acts.forEach(({ put, pick }, n) => {
          const slots = [...held.keys()]
          if (put || slots.length === 0) {
            const next = lease(n)
            held.set(both.board.put(next, n), `${next.id} ${next.token}`)
          } else {
            const slot = slots[pick % slots.length] ?? -1
            both.board.clear(slot)
            held.delete(slot)
          }
        })
        expect(seen(both).sort()).toEqual([...held.values()].sort())
      }),
      { numRuns: 30 },
    )
  })

  test('fits the longest names and skips entries that are too long', () => {
    const both = sides()
    const id = `${'l'.repeat(128)}/${'0'.repeat(26)}`
    const token = `1764000000000000:${'w'.repeat(128)}:${'f'.repeat(24)}.9999`
    expect(both.board.put({ id, token }, 0)).not.toBe(-1)
    expect(seen(both)).toEqual([`${id} ${token}`])
    expect(both.board.put({ id: 'x'.repeat(500), token: 't' }, 0)).toBe(-1)
    both.board.clear(-1)
    both.board.limit(-1, 0)
    expect([seen(both).length, both.board.renewedAt(-1)]).toEqual([1, Number.NEGATIVE_INFINITY])
  })

  test('a renewal does not apply to a later lease in the same slot', () => {
    const both = sides()
    const slot = both.board.put(lease(1), 10)
    const first = only(both)
    first.page.recordRenewal(first.lease, 50)
    expect([both.board.renewedAt(slot), only(both).lease.confirmedAt]).toEqual([50, 50])
    both.board.clear(slot)
    expect(both.board.put(lease(2), 20)).toBe(slot)
    expect([both.board.renewedAt(slot), only(both).lease.confirmedAt]).toEqual([Number.NEGATIVE_INFINITY, 20])
    first.page.recordRenewal(first.lease, 70)
    expect([both.board.renewedAt(slot), only(both).lease.confirmedAt]).toEqual([Number.NEGATIVE_INFINITY, 20])
  })

  test('a renewal limit is cleared when the slot is reused', () => {
    const both = sides()
    const slot = both.board.put(lease(1), 0)
    expect(only(both).lease.renewUntil).toBe(Number.POSITIVE_INFINITY)
    both.board.limit(slot, 99)
    expect(only(both).lease.renewUntil).toBe(99)
    both.board.clear(slot)
    both.board.put(lease(2), 0)
    expect(only(both).lease.renewUntil).toBe(Number.POSITIVE_INFINITY)
  })

  test('the other thread sees the heartbeat', () => {
    const both = sides()
    expect(both.pages[0]?.heartbeatAt).toBe(5)
    both.board.heartbeat(7)
    expect(both.pages[0]?.heartbeatAt).toBe(7)
  })
})
