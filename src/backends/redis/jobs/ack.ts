/**
 * Settlements as the scripts take them: the last notes of their attempts, then three sections: completed and not kept (the fast one), completed and kept, everything
 * else. Verdicts come back in the order of the sections and are put back into the order asked.
 */

import type { Payload } from '../../../core/job.ts'
import type { Ack, AckResult, JobUpdate } from '../../protocol/index.ts'
import type { RedisArgument } from '../connection/servers.ts'
import { BATCH } from '../session.ts'
import { outcomeOf, termsText } from './record.ts'
import { updateArguments, updateBytes } from './update.ts'

export interface LocalAck {
  readonly item: Ack
  readonly local: string
  readonly index: number
}

export const ACK_RESULTS: Readonly<Record<string, AckResult>> = {
  a: 'applied',
  s: 'alreadyApplied',
  c: 'cancelled',
  l: 'leaseLost',
  g: 'gone',
}

/** The failure of a job whose deadline passed while it waited. */
export const DEADLINE_PASSED = JSON.stringify({
  code: 'DEADLINE_EXCEEDED',
  message: 'the deadline passed before the job could start',
})

const text = (value: number | null): RedisArgument => (value === null ? '' : value)

type Completion = Extract<Ack, { kind: 'complete' }>

function outputArgument(output: Payload | null): RedisArgument {
  if (output === null) return ''
  if (typeof output === 'string') return output === '' ? '=u' : `=j${output}`
  return Buffer.concat([Buffer.from('=b'), output])
}

/** What a settlement that is no completion costs, in bytes of output that cost the same. */
const OTHER_BYTES = BATCH.bytes / BATCH.otherAcks

/** How much a settlement adds to a call. */
export function ackBytes({ item }: LocalAck): number {
  const noted = item.note === undefined ? 0 : updateBytes(item.note)
  if (item.kind !== 'complete') return OTHER_BYTES + noted
  return (item.output === null ? 0 : item.output.length) + noted
}

interface KeptGroup {
  readonly keepMs: number | null
  readonly keepOutputMs: number | null
  readonly items: { readonly ack: Completion; readonly local: string }[]
}

/** Arguments of the sections, and for each verdict in their order its place in the whole. */
export class AckSections {
  readonly hasDependencies: boolean
  readonly order: number[] = []
  private readonly notes: RedisArgument[] = []
  private noted = 0
  private readonly forgotten: RedisArgument[] = []
  private readonly kept = new Map<string, KeptGroup>()
  private readonly keptOrder = new Map<string, number[]>()
  private readonly others: RedisArgument[] = []
  private readonly othersOrder: number[] = []

  /** `hasDependencies`: what is not kept may be a parent there, so all of it goes with its output. */
  constructor(acks: readonly LocalAck[], hasDependencies: boolean) {
    this.hasDependencies = hasDependencies
    for (const { item, local, index } of acks) {
      if (item.note !== undefined) this.addNote(item, item.note, local)
      if (item.kind !== 'complete') this.addOther(item, local, index)
      else if (item.keepMs === 0 && !hasDependencies) {
        this.forgotten.push(local, item.token)
        this.order.push(index)
      } else this.addKept(item, local, index)
    }
    for (const indexes of this.keptOrder.values()) this.order.push(...indexes)
    this.order.push(...this.othersOrder)
  }

  private addNote({ token }: Ack, note: JobUpdate, local: string): void {
    this.notes.push(...updateArguments(note, { local, token }))
    this.noted += 1
  }

  private addKept(ack: Completion, local: string, index: number): void {
    const { keepMs, keepOutputMs } = ack
    const key = `${keepMs} ${keepOutputMs}`
    let group = this.kept.get(key)
    if (group === undefined) {
      group = { keepMs, keepOutputMs, items: [] }
      this.kept.set(key, group)
      this.keptOrder.set(key, [])
    }
    group.items.push({ ack, local })
    this.keptOrder.get(key)?.push(index)
  }

  private addOther(item: Exclude<Ack, Completion>, local: string, index: number): void {
    this.others.push(...otherArguments(item, local))
    this.othersOrder.push(index)
  }

  /** How many are in each section: notes, those not kept, groups of kept ones, others. */
  get counts(): readonly [number, number, number, number] {
    return [this.noted, this.forgotten.length / 2, this.kept.size, this.othersOrder.length]
  }

  get arguments(): readonly RedisArgument[] {
    if (this.kept.size === 0 && this.others.length === 0 && this.noted === 0) return this.forgotten
    const kept = [...this.kept.values()].flatMap(({ keepMs, keepOutputMs, items }) => [
      text(keepMs),
      text(keepOutputMs),
      items.length,
      ...items.flatMap(({ ack: { token, durationMs, output }, local }) => [
        local,
        token,
        durationMs,
        outputArgument(keepOutputMs === 0 && !this.hasDependencies ? null : output),
      ]),
    ])
    return [...this.notes, ...this.forgotten, ...kept, ...this.others]
  }
}

/** Failure of an attempt that was given back while its cancellation was asked for. */
const CANCELLED_ON_REQUEST = JSON.stringify({ code: 'CANCELLED', message: 'cancelled on request' })

function termsOf(item: Ack): string {
  if (item.kind === 'wait') return [item.seen, ...item.awaits.map((name) => JSON.stringify(name))].join('\n')
  return item.kind === 'retry' ? termsText(item) : ''
}

/** The ten arguments of one settlement in the last section. */
export function otherArguments(item: Exclude<Ack, Completion>, local: string): readonly RedisArgument[] {
  const failure = item.kind === 'release' || item.kind === 'wait' ? CANCELLED_ON_REQUEST : JSON.stringify(item.failure)
  return [
    item.kind,
    local,
    item.token,
    text(item.keepMs),
    item.durationMs,
    outcomeOf(item),
    'crashes' in item ? item.crashes : '',
    failure,
    termsOf(item),
    item.kind === 'retry' || item.kind === 'wait' ? item.delayMs : item.kind === 'dead' ? item.code : '',
  ]
}
