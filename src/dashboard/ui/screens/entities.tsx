/** The screens that list the kinds of entities, and the keys of one kind. */
import { useSignal } from '@preact/signals'
import type { EntityKind } from '../../../backends/protocol/index.ts'
import type { EntityKeys, EntityKinds, EntityRecord, KindInfo } from '../../entity-api.ts'
import { SendButton } from '../entity/entity-actions.tsx'
import { ViewButton } from '../parts/button.tsx'
import { count, number } from '../parts/format.ts'
import { Empty, Loaded, polledScreen } from '../parts/notice.tsx'
import { ScreenHeader } from '../parts/screen-header.tsx'
import { type Column, None, RowLink, Table } from '../parts/table.tsx'
import { Time } from '../parts/time.tsx'
import { useResource } from '../requests.ts'
import { entityPath, kindPath, navigate, type ScreenProps } from '../routes.ts'

const EVERY_MS = 5_000

const KIND_COLUMNS: readonly Column<KindInfo>[] = [
  { head: 'Entity', phone: 'above', cell: (kind) => <RowLink target={kindPath(kind)}>{kind.name}</RowLink> },
  { head: 'Queue', cell: ({ queue }) => queue },
  { head: 'Message types', isWide: true, cell: ({ messageTypes }) => messageTypes.join(', ') || <None /> },
  { head: 'Keys', isNumber: true, cell: ({ keys }) => count(keys) },
  { head: 'Workers', isNumber: true, cell: ({ workers }) => number(workers) },
]

export const EntitiesScreen = polledScreen('entities', EVERY_MS, ({ kinds }: EntityKinds) => (
  <>
    <ScreenHeader title="Entities" />
    {kinds.length === 0 ? (
      <Empty title="No entities yet" code="await hf.worker({ handlers: [handleEntity(cart, { add })] })">
        <p>An entity is a stored state per key, which messages change one at a time. Start a worker for one:</p>
      </Empty>
    ) : (
      <Table name="Entities" columns={KIND_COLUMNS} rows={kinds} keyOf={kindPath} opens={kindPath} />
    )}
  </>
))

const keyColumns = (pathOf: (record: EntityRecord) => string): readonly Column<EntityRecord>[] => [
  { head: 'Key', phone: 'above', isWide: true, cell: (row) => <RowLink target={pathOf(row)}>{row.key}</RowLink> },
  { head: 'Version', isNumber: true, cell: ({ version }) => version },
  { head: 'Next timer', isNumber: true, cell: ({ timers: [next] }) => (next ? <Time at={next.dueAt} /> : <None />) },
  { head: 'Updated', isNumber: true, cell: ({ updatedAt }) => <Time at={updatedAt} /> },
]

export function EntityKeysScreen({
  params: { queue = '', name = '' },
  query: { prefix = '', cursor = '' },
}: ScreenProps) {
  const kind = { queue, name }
  const pagePath = (after: string): string => `${kindPath(kind)}?${new URLSearchParams({ prefix, cursor: after })}`
  const pathOf = ({ key }: EntityRecord): string => entityPath({ ...kind, key })
  const resource = useResource<EntityKeys>(pagePath(cursor).slice(1), { everyMs: EVERY_MS })
  return (
    <>
      <ScreenHeader parent={{ name: 'Entities', path: '/entities' }} title={name} subtitle={`queue ${queue}`}>
        <SendButton address={{ ...kind, key: '' }} />
      </ScreenHeader>
      <KeySearch key={prefix} kind={kind} prefix={prefix} />
      <Loaded resource={resource}>
        {({ entities, cursor: next, hasHiddenKeys }) => (
          <>
            <Table
              name="Keys"
              columns={keyColumns(pathOf)}
              rows={entities}
              keyOf={pathOf}
              opens={pathOf}
              empty="No keys found."
            />
            <p class="scan-status muted">
              {cursor !== '' && <ViewButton label="First page" run={() => navigate(pagePath(''))} />}
              {next !== null && <ViewButton label="Next page" run={() => navigate(pagePath(next))} />}
              {hasHiddenKeys && 'This list is incomplete, because it omits redacted keys. Enter a full key to open it.'}
            </p>
          </>
        )}
      </Loaded>
    </>
  )
}

/** "Open key" also reaches an entity that is not listed, such as one whose first message is still pending. */
function KeySearch({ kind, prefix }: { kind: EntityKind; prefix: string }) {
  const text = useSignal(prefix)
  const search = (event: SubmitEvent): void => {
    event.preventDefault()
    navigate(`${kindPath(kind)}?${new URLSearchParams({ prefix: text.value })}`)
  }
  return (
    <form class="add-filter part" onSubmit={search}>
      <input
        aria-label="Key prefix"
        placeholder="Key prefix"
        autocomplete="off"
        value={text.value}
        onInput={(event) => (text.value = event.currentTarget.value)}
      />
      <button type="submit" class="button is-plain">
        Search
      </button>
      {text.value !== '' && (
        <ViewButton label="Open key" run={() => navigate(entityPath({ ...kind, key: text.value }))} />
      )}
    </form>
  )
}
