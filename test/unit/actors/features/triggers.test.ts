/** Tests how the dependency resolver runs triggers, on the memory store and in virtual time. */
import { describe, expect, it } from 'vitest'
import { DependencyResolver } from '#dist/src/actors/features/dependencies/dependency-resolver.js'
import type { FiredTrigger, TriggerHandlers } from '#dist/src/actors/features/dependencies/triggers.js'
import { BackendActor } from '#dist/src/actors/kernel/backend-actor.js'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { parseConnectOptions } from '#dist/src/client/connect-options.js'
import { due } from '../../../support/dependencies.ts'
import { definition, put } from '../../../support/protocol.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { World } from '../../../support/simulation/virtual-time.ts'
import { settledAt } from '../../../support/virtual-client.ts'

const [HOOK, OUTPUT] = ['~hook/', '~output/']

function setUp(triggers: TriggerHandlers) {
  const world = new World()
  const process = world.process('p')
  const platform = { clock: process, timers: process, random: new SeededRandom(1) }
  const store = new MemoryBackend('', { ...platform, namespace: 'test', warn: () => {}, openDeadlineMs: 1_000 })
  const backend = new BackendActor({ ...platform, backend: store })
  const warnings: string[] = []
  const resolver = new DependencyResolver({
    backend,
    retention: parseConnectOptions({}).retention,
    warn: (_, message) => warnings.push(message),
    triggers,
    onFinished: () => {},
  })
  /** Cancels new jobs. The resolver does not see the reply, as if another process had died. */
  const finishJobs = async (count: number, trigger: string) => {
    const jobs = Array.from({ length: count }, () => definition({ children: [trigger] }))
    const ids = jobs.map(({ id }) => id)
    await store.call('job.enqueue', { jobs })
    const { finishedParents = [] } = await store.call('job.cancel', { ids, force: false, retentionMs: null })
    return { ids, finishedParents }
  }
  const pendingIds = async () => (await due(store, { limit: 10_000 })).pendingParents.map(({ parent }) => parent)
  const settle = (work: Promise<unknown>) => settledAt(world, work)
  return { world, store, resolver, warnings, finishJobs, pendingIds, settle }
}

/** A handler that records the jobs of each call. `result` decides which triggers remain pending. */
function recording(result: (triggers: readonly FiredTrigger[]) => readonly FiredTrigger[] = () => []) {
  const fired: string[] = []
  const fire = async (triggers: readonly FiredTrigger[]) => {
    fired.push(...triggers.map(({ parent }) => parent))
    return result(triggers)
  }
  return { fired, fire }
}

describe('the dependency resolver', () => {
  it('runs failing triggers once per reaper run, keeps them pending, and runs the triggers behind them', async () => {
    let isBroken = true
    const hook = recording(() => {
      if (isBroken) throw new Error('broken')
      return []
    })
    const output = recording()
    const { resolver, warnings, finishJobs, pendingIds, settle } = setUp({ hook, output })
    const failing = await finishJobs(250, HOOK)
    const unknown = await finishJobs(1, '~future/')
    const others = await finishJobs(250, OUTPUT)
    await settle(resolver.processDue())
    expect(hook.fired).toEqual(failing.ids)
    expect(output.fired).toEqual(others.ids)
    expect(await pendingIds()).toEqual([...failing.ids, ...unknown.ids])
    expect(warnings).not.toEqual([])
    isBroken = false
    await settle(resolver.processDue())
    expect(await pendingIds()).toEqual(unknown.ids)
  })

  it('stops when more triggers fail than it can skip', async () => {
    const hook = recording((triggers) => triggers)
    const { resolver, finishJobs, settle } = setUp({ hook })
    await finishJobs(1_500, HOOK)
    await settle(resolver.processDue())
    expect(resolver.isBusy).toBe(false)
    expect(new Set(hook.fired).size).toBe(hook.fired.length)
  })

  it('keeps an expired job until its trigger has run and no longer needs it', async () => {
    let [isFailing, isNeeded] = [true, false]
    const hook = recording((triggers) => (isFailing ? triggers : []))
    const { world, store, resolver, settle } = setUp({
      hook: { ...hook, retain: async (triggers) => (isNeeded ? triggers : []) },
    })
    const { id } = await put(store, { children: [HOOK] })
    await store.call('job.cancel', { ids: [id], force: false, retentionMs: 0 })
    const stateAfterMaintenance = async () => {
      await world.run(world.time + 60_000)
      await settle(resolver.processDue())
      await store.call('store.maintain', { limit: 10, deadRetentionMs: null })
      return (await store.call('job.states', { ids: [id] })).states[0]
    }
    expect(await stateAfterMaintenance()).toBe('cancelled')
    ;[isFailing, isNeeded] = [false, true]
    expect(await stateAfterMaintenance()).toBe('cancelled')
    isNeeded = false
    expect(await stateAfterMaintenance()).toBeNull()
  })

  it('passes polls for a trigger id to its handler, and never reports the trigger as a lost parent', async () => {
    const polled: string[] = []
    const { world, store, resolver, settle } = setUp({
      caller: { ...recording(), poll: async (waits) => void polled.push(...waits.map(({ child }) => child)) },
    })
    const parent = '~caller/gate'
    const { id } = await put(store, { after: { parents: [parent], onFailure: 'cancel' } })
    for (let round = 0; round < 2; round += 1) {
      await world.run(world.time + 120_000)
      resolver.checkParents([{ parent, child: id }])
      await settle(resolver.processDue())
    }
    expect(polled).toEqual([id, id])
    expect((await store.call('job.states', { ids: [id] })).states).toEqual(['waiting'])
  })

  it('does not make the reaper wait for a round that never ends', async () => {
    let isProducing = true
    const { resolver, finishJobs, settle } = setUp({
      hook: {
        async fire() {
          if (isProducing) resolver.notify((await finishJobs(1, HOOK)).finishedParents)
          return []
        },
      },
    })
    await finishJobs(1, HOOK)
    let wasBusy = false
    await settle(
      resolver.processDue().then(() => {
        wasBusy = resolver.isBusy
        isProducing = false
      }),
    )
    expect(wasBusy).toBe(true)
  })
})
