/** Sends the swaps of a scan. `SwapSeries` in the protocol explains why some of them form a series. */
import type { Request, SwapSeries } from '../../backends/protocol/index.ts'
import { nonce } from '../../core/random.ts'
import type { Engine } from '../../worker/engine.ts'

type Swap = Request<'value.swap'>

export class ValueSwaps {
  private partition: string | undefined
  private series: Omit<SwapSeries, 'isFirst'> | null = null
  private previous: Promise<boolean> = Promise.resolve(false)

  constructor(private readonly context: Pick<Engine, 'backend' | 'random'>) {}

  /** Called before each page. Finishes the open series once the scan has left its partition. */
  async enter(partition: string | undefined): Promise<void> {
    if (partition === this.partition) return
    if (this.series !== null) await this.swap({ location: '', from: '', to: '' })
    this.series = null
    this.partition = partition
  }

  swap(swap: Swap): Promise<boolean> {
    if (this.partition === undefined) return this.send(swap)
    const isFirst = this.series === null
    this.series ??= { partition: this.partition, token: nonce(this.context.random) }
    const series = { ...this.series, isFirst }
    this.previous = this.previous.then(() => this.send({ ...swap, series }))
    return this.previous
  }

  private async send(swap: Swap): Promise<boolean> {
    const { backend } = this.context
    let reply = await backend.ask('value.swap', swap)
    while (reply.more && swap.series)
      reply = await backend.ask('value.swap', { ...swap, series: { ...swap.series, isFirst: false } })
    return reply.isSwapped
  }
}
