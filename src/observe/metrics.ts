/** The metrics of one client. Nothing is counted, loaded or asked before somebody wants them. */
import { addMeter, type MeterSwitch } from '../actors/kernel/meter.ts'
import { closed } from '../actors/kernel/store-call.ts'
import type { SeriesPoint } from '../backends/protocol/index.ts'
import type { Samples } from './metric-list.ts'
import type { QueueAndType } from './process-metrics.ts'
import { type Board, boardOf, type MetricsRegistry, type Reader } from './registry.ts'
import { Counts } from './series.ts'
import { type Measured, StoreFigures } from './store-metrics.ts'

export interface MetricsSource extends Measured {
  readonly namespace: string
  /** What its workers have counted so far, as they do for charts. */
  ended(): readonly SeriesPoint[]
  /** The job types that the workers of this client can run. */
  handled(): readonly QueueAndType[]
  /** Of the workers of this client. */
  slots(): readonly { readonly running: number; readonly concurrency: number; readonly lostSlots: number }[]
}

export class Metrics {
  readonly #source: MetricsSource
  readonly #meter: MeterSwitch
  #shown: { readonly registry: MetricsRegistry; readonly board: Board; readonly reader: Reader } | null = null
  #opening: Promise<MetricsRegistry> | null = null
  #isClosed = false

  /** `registry` null: one of its own, made when it is asked for. */
  constructor(source: MetricsSource, meter: MeterSwitch, registry: MetricsRegistry | null) {
    this.#source = source
    this.#meter = meter
    if (registry !== null) this.#show(registry)
  }

  /** Everything in the registry, in the text format of Prometheus. */
  async text(): Promise<string> {
    if (this.#isClosed) throw closed()
    this.#opening ??= this.#open()
    return (await this.#opening).metrics()
  }

  async #open(): Promise<MetricsRegistry> {
    if (this.#shown !== null) return this.#shown.registry
    const { Registry } = await import('prom-client')
    return this.#show(new Registry())
  }

  #show(registry: MetricsRegistry): MetricsRegistry {
    const { namespace } = this.#source
    const board = boardOf(registry)
    const figures = new StoreFigures(this.#source)
    const tally = board.tallyOf(namespace)
    const read = async (): Promise<Samples> => {
      // The tally has no such method if version 0.2.0 of this package used the registry first.
      tally.declare?.(this.#source.handled())
      return new Map([...(await figures.read()), ...this.#slots()])
    }
    const reader = { namespace, read }
    board.add(reader)
    tally.begin(this.#source.ended())
    addMeter(this.#meter, tally)
    this.#shown = { registry, board, reader }
    return registry
  }

  #slots(): Samples {
    const slots = new Counts(['state'])
    for (const state of ['busy', 'free', 'lost']) slots.at(state)
    for (const { running, concurrency, lostSlots } of this.#source.slots()) {
      slots.at('busy').value += running
      slots.at('free').value += Math.max(0, concurrency - running)
      slots.at('lost').value += lostSlots
    }
    return new Map([['holdfast_slots', slots.all()]])
  }

  /** What was counted stays in a registry of the application. */
  close(): void {
    this.#isClosed = true
    if (this.#shown !== null) this.#shown.board.delete(this.#shown.reader)
  }
}
