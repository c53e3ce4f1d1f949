/**
 * Follows one instance of a machine for `holdfast inspect`, which lacks the application's code. It reports the names
 * of states and the types of events, and never the context.
 */
import { isDeepStrictEqual } from 'node:util'
import type { StateValue } from 'xstate'
import type { EntityAdmin, EntityRecord } from '../../../admin/entity-api.ts'
import type { PublishedChart } from '../../../admin/machine-api.ts'
import { ANY_WRITER, type EntityAddress } from '../../../backends/protocol/index.ts'
import type { Holdfast } from '../../../client/client.ts'
import { entityAdmin } from '../../../client/entities/entity-admin.ts'
import type { JobId } from '../../../core/job.ts'
import { allStates, type ChartState } from '../../../rules/entities/machine-chart.ts'
import {
  type MachineState,
  type MachineStep,
  type MachineSummary,
  ROOT_ACTOR,
} from '../../../rules/entities/machine-state.ts'
import type { DurableSubscription } from '../subscription.ts'
import { hasStateValue, machineOf, stateValueOf } from './chart-config.ts'
import { type InspectionHost, type JobInspector, startPolling } from './polling.ts'
import { ReportedActor } from './reported-actor.ts'

const POLL_MS = 1_000
/** The event of a change that has no step in the journal. */
const UNKNOWN_EVENT = 'xstate.update'

export function inspectInstance(hf: Holdfast, address: EntityAddress, observer: JobInspector): DurableSubscription {
  return startPolling(hf, observer, POLL_MS, (host) => {
    const follower = new InstanceFollower(address, entityAdmin(hf), host)
    return () => follower.poll()
  })
}

interface Shown {
  readonly actor: ReportedActor
  readonly root: ChartState
  readonly chartId: string
}

class InstanceFollower {
  #shown: Shown | undefined
  #actorCount = 0
  #seen: Pick<EntityRecord, 'writtenBy' | 'version'> | undefined
  #startedBy: JobId | undefined
  #lastStep = 0

  constructor(
    private readonly address: EntityAddress,
    private readonly admin: EntityAdmin,
    private readonly host: InspectionHost,
  ) {}

  async poll(): Promise<'active'> {
    const { reader, notify } = this.host
    const { entities } = await reader.ask('entity.get', { queries: [{ ...this.address, unlessWrittenBy: ANY_WRITER }] })
    if (entities[0] != null && entities[0].writtenBy === this.#seen?.writtenBy) return 'active'
    const { record, state } = entities[0] == null ? {} : await reader.spend(() => this.admin.get(this.address))
    if (record?.machine === undefined) {
      if (this.#actorCount === 0) notify('The instance has not started yet. The inspector waits for it.')
      this.#forgetInstance()
      return 'active'
    }
    // Without the application's codec, only the active states in the header are readable.
    const journal = Array.isArray(Object(state).steps) ? (state as MachineState) : undefined
    if (journal === undefined) notify('The state is encrypted or in a blob, so the inspector shows no events.')
    if (journal !== undefined && journal.startedBy !== (this.#startedBy ?? journal.startedBy)) this.#forgetInstance()
    const { machine: summary, version } = record
    const isCurrent = version === this.#seen?.version && this.#shown && hasStates(this.#shown.root, summary)
    const chart = isCurrent ? this.#shown : await this.#readChart(version, summary)
    if (chart === undefined) notify('No worker has published a chart with the states of this instance. Start a worker.')
    else {
      this.#advance(chart, summary, journal?.steps ?? [])
      this.#seen = { writtenBy: record.writtenBy, version }
      this.#startedBy = journal?.startedBy
    }
    return 'active'
  }

  #forgetInstance(): void {
    this.#shown?.actor.stop('The instance was deleted.')
    this.#shown = this.#seen = this.#startedBy = undefined
    this.#lastStep = 0
  }

  async #readChart(version: number, summary: MachineSummary): Promise<Omit<Shown, 'actor'> | undefined> {
    const { charts } = await this.host.reader.spend(() => this.admin.charts(this.address))
    const fits = ({ machines: [first] }: PublishedChart): boolean =>
      first !== undefined && hasStates(first.root, summary)
    const chart = charts.find((each) => each.version === version && fits(each)) ?? charts.find(fits)
    return chart?.machines[0] && { root: chart.machines[0].root, chartId: chart.id }
  }

  #advance({ root, chartId }: Omit<Shown, 'actor'>, summary: MachineSummary, journal: readonly MachineStep[]): void {
    if (this.#shown !== undefined && (journal[0]?.number ?? 0) > this.#lastStep + 1)
      this.host.notify('The inspector has missed transitions, because an instance stores only its latest ones.')
    const steps = journal.filter(
      ({ number, actor, value }) => number > this.#lastStep && actor === ROOT_ACTOR && hasStateValue(root, value),
    )
    const current = stateValueOf(root, summary.states)
    if (this.#shown?.chartId !== chartId) {
      this.#shown?.actor.stop('A deployment has changed the chart.')
      this.#shown = { root, chartId, actor: this.#announce(root, (steps[0]?.value as StateValue) ?? current) }
    }
    const { actor } = this.#shown
    for (const step of steps) {
      const type = eventOf(step)
      // An `always` transition repeats the event of the previous step.
      if (step.transitions[0]?.on !== '') actor.receive(type)
      actor.enter({ value: step.value as StateValue, context: {} }, type)
    }
    this.#lastStep = journal.at(-1)?.number ?? this.#lastStep
    const { status } = summary
    if (actor.snapshot.status !== status || !isDeepStrictEqual(actor.snapshot.value, current))
      actor.enter({ value: current, context: {}, status }, UNKNOWN_EVENT)
  }

  #announce(root: ChartState, value: StateValue): ReportedActor {
    this.#actorCount += 1
    const identity = { machine: machineOf(root), name: this.address.name, sessionId: `instance:${this.#actorCount}` }
    return new ReportedActor(identity, { value, context: {} }, this.host.report)
  }
}

function hasStates(root: ChartState, { states }: MachineSummary): boolean {
  const known = new Set(allStates(root).map(({ id }) => id))
  return states.every((id) => known.has(id))
}

/** A generated event can end with the id of a spawned actor, which often comes from the context. */
const eventOf = ({ event, transitions }: MachineStep): string =>
  event.startsWith('xstate.') ? transitions[0]?.on || event.split('.', 3).join('.') : event
