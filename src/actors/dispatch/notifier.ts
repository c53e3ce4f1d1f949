/**
 * The notifier wakes a dispatcher when the store hints at new work. It also reports whether the dispatcher is idle, so
 * that the store can wake a single idle worker. A lost hint only adds latency, because the dispatcher also polls.
 */
import type {
  Backend,
  CancelListener,
  HintListener,
  HintSubscription,
  Lookout,
  PeerGroup,
} from '../../backends/backend.ts'
import { Actor } from '../kernel/actor.ts'

type NotifierMessage = { readonly type: 'hint'; readonly queue: string | null }

/** The part of the notifier that the dispatcher uses. */
export interface WakeUps {
  setEnabled(isEnabled: boolean): void
  readonly isReliable: boolean
  readonly announcesEveryJob: boolean
  /** The number of workers that can wake each other for the same jobs, including this one. */
  readonly groupSize: number
  wakePeers(count: number): void
  handOver(isRoutine?: boolean): void
  readonly lookout: Lookout | undefined
}

export class Notifier extends Actor<NotifierMessage> implements WakeUps {
  private readonly queueSet: ReadonlySet<string>
  private subscription: HintSubscription | null = null
  private isEnabled = false
  private setUp: ((subscription: HintSubscription) => void) | undefined
  private wakeGroup: ((count: number) => void) | undefined

  constructor(
    private readonly backend: Backend,
    private readonly queues: readonly string[],
    private readonly wake: HintListener,
    private readonly onCancel: CancelListener,
    private readonly group: PeerGroup,
  ) {
    super('notifier')
    this.queueSet = new Set(queues)
  }

  /** Turns wake-ups on or off. Only changes reach the store, and calls are ignored unless the notifier is started. */
  setEnabled(isEnabled: boolean): void {
    if (this.subscription === null || isEnabled === this.isEnabled) return
    this.isEnabled = isEnabled
    this.subscription.want(isEnabled)
  }

  /** Calls `setUp` with the current subscription and with any later one. It replaces an earlier `setUp`. */
  configure(setUp: (subscription: HintSubscription) => void): void {
    this.setUp = setUp
    if (this.subscription !== null) setUp(this.subscription)
  }

  get isReliable(): boolean {
    return this.subscription?.isReliable === true
  }

  get announcesEveryJob(): boolean {
    return this.subscription?.announcesEveryJob === true
  }

  get groupSize(): number {
    return this.wakeGroup === undefined ? 1 : this.group.size()
  }

  wakePeers(count: number): void {
    const peers = Math.min(count, this.groupSize - 1)
    if (peers > 0) this.wakeGroup?.(peers)
  }

  handOver(isRoutine?: boolean): void {
    this.subscription?.handOver?.(isRoutine)
  }

  get lookout(): Lookout | undefined {
    return this.subscription?.lookout
  }

  get receivesCancels(): boolean {
    return this.subscription?.receivesCancels === true
  }

  protected override onStart(): void {
    this.isEnabled = false
    const onHint = (queue: string | null): void => void this.tell({ type: 'hint', queue })
    this.subscription = this.backend.subscribe(this.queues, onHint, this.onCancel)
    this.setUp?.(this.subscription)
    this.wakeGroup = this.subscription.joinGroup?.(this.group)
  }

  protected override onStop(): void {
    this.subscription?.stop()
    this.subscription = null
    this.wakeGroup = undefined
  }

  protected override receive({ queue }: NotifierMessage): void {
    if (queue === null || this.queueSet.has(queue)) this.wake(queue)
  }
}
