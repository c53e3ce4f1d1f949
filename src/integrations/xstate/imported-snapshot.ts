/** `start(input, { snapshot })`: converts a snapshot that plain XState has persisted into the state of a new instance. */
import { invalidArgument } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import { show } from '../../core/options/config.ts'
import { mapObjects } from '../../core/values/map-objects.ts'
import {
  MACHINE_MESSAGES,
  type MachineState,
  ROOT_ACTOR,
  type StoredChild,
  type StoredSnapshot,
} from '../../rules/entities/machine-state.ts'
import { ActorTree } from './actor-tree.ts'
import type { MachineDefinition } from './definition.ts'
import { Journal } from './journal.ts'
import { type FittedState, fitWithoutMigration } from './migration.ts'

type ImportedSnapshot = Pick<MachineState, 'snapshot' | 'lastNumber'>

/** Returns the number of the nearest actor with this id. */
type Scope = (id: string) => number | undefined

const STATUSES = ['active', 'done', 'error', 'stopped']

/** XState leaves the live actor in the input of a promise, until the snapshot is turned into JSON. */
const isReference = (value: object): value is { id: string } =>
  Reflect.get(value, 'xstate$$type') === 1 || ('sessionId' in value && 'getSnapshot' in value)

function convert(tree: ActorTree, persisted: unknown, outer: Scope, isRoot = false): StoredSnapshot {
  const { children, historyValue = {}, ...data } = Object(persisted)
  if (!STATUSES.includes(data.status) || 'machine' in data)
    throw new Error(`expected the object from actor.getPersistedSnapshot(); got ${show(persisted)}`)
  const numbers = new Map(Object.keys(children ?? {}).map((id) => [id, ++tree.lastNumber]))
  // A later child without an id is named after its number, and must not replace an imported one.
  for (const id of numbers.keys())
    tree.lastNumber = Math.max(tree.lastNumber, Number(/^x:(\d{1,15})$/.exec(id)?.[1] ?? 0))
  const scope: Scope = (id) => numbers.get(id) ?? outer(id)
  const linked = mapObjects(data, (value) => {
    if (!isReference(value)) return undefined
    // The snapshot lacks the root's id, so a child's reference to the root looks like one to a stopped actor.
    if (!isRoot && data.status === 'active' && scope(value.id) === undefined)
      throw new Error(
        `a child refers to the unknown actor ${show(value.id)}. If that is the root, replace this id with the key of the instance. Otherwise remove the reference`,
      )
    return tree.actorOf(scope(value.id) ?? ++tree.lastNumber, value.id)
  })
  const marked = tree.values.markSnapshot(linked as StoredSnapshot)
  if (!('value' in data)) return marked
  const converted = [...numbers].map(([id, number]): [string, StoredChild] => {
    const { src, snapshot, systemId, syncSnapshot } = Object(children[id])
    if (typeof src !== 'string')
      throw new Error(`the child '${id}' has no named logic. Set its src to a name in setup()`)
    const options = { ...(systemId && { systemId }), ...(syncSnapshot && { syncSnapshot }) }
    return [id, { number, src, snapshot: convert(tree, snapshot, scope), ...options }]
  })
  // Early releases of XState 5 persist whole state nodes.
  const history = Object.entries<{ id: string }[]>(historyValue).map(([key, nodes]) => [
    key,
    nodes.map(({ id }) => ({ id })),
  ])
  return { ...marked, children: Object.fromEntries(converted), historyValue: Object.fromEntries(history) }
}

/** Only the caller can fix a snapshot, so the message must not wait for a deployment. */
export function blameSnapshot<Result>(work: () => Result): Result {
  try {
    return work()
  } catch (error) {
    throw invalidArgument('snapshot', toFailure(error).message)
  }
}

/** The state declares no `after`, so each one starts as if a deployment had added it. XState persists no timers. */
export function fitImported(
  definition: MachineDefinition,
  message: unknown,
  startedBy: string,
  now: number,
): FittedState {
  const { snapshot, lastNumber } = message as ImportedSnapshot
  const journal = new Journal(now)
  journal.addStep({ actor: ROOT_ACTOR, event: MACHINE_MESSAGES.start, transitions: [], value: snapshot.value })
  const empty = { machines: [], timers: [], invocations: [], ...journal.entries() }
  return fitWithoutMigration(definition, { ...empty, version: definition.version, startedBy, snapshot, lastNumber })
}

/** Returns the message that starts an instance. Throws INVALID_ARGUMENT if the snapshot does not fit the machine. */
export function startMessage(
  definition: MachineDefinition,
  key: string,
  input: unknown,
  persisted: unknown,
): readonly [type: string, value: unknown] {
  const tree = new ActorTree(definition, key)
  if (persisted === undefined || persisted === null) return [MACHINE_MESSAGES.start, tree.values.mark(input)]
  return blameSnapshot(() => {
    const snapshot = convert(tree, persisted, (id) => (id === key ? ROOT_ACTOR : undefined), true)
    const message: ImportedSnapshot = { snapshot, lastNumber: tree.lastNumber }
    fitImported(definition, message, '', 0)
    return [MACHINE_MESSAGES.import, message]
  })
}
