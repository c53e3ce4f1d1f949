/**
 * Tables. A row opens its own page by the link in its first column, or what is behind it below itself, and either by a press anywhere on it.
 * On a phone a row becomes two lines: what it is above, figures with their names below.
 */
import { useSignal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import { isOpening } from '../opening.ts'
import { go, to } from '../routes.ts'
import { Icon } from './icon.tsx'
import { Text } from './text.tsx'

export interface Column<Row> {
  readonly head: string
  readonly cell: (row: Row) => ComponentChildren
  readonly isNumber?: boolean
  /** Where it stands on a phone: above, below with its head as its name (unless told otherwise), or nowhere. */
  readonly phone?: 'above' | 'below' | 'none'
  /** Its head is for screen readers only, such as that of buttons. */
  readonly isBare?: boolean
  /** Takes what room is left, and cuts what is longer. */
  readonly isWide?: boolean
}

export interface TableProps<Row> {
  /** For those who do not see what stands above it. */
  readonly name: string
  readonly columns: readonly Column<Row>[]
  readonly rows: readonly Row[]
  readonly keyOf: (row: Row) => string
  /** The place that a row opens, such as `/queues/mail`. */
  readonly opens?: (row: Row) => string | null
  /** What a row shows below itself once it is pressed. */
  readonly details?: (row: Row) => ComponentChildren
  /** Two or three short columns: a phone has room for them as they are. */
  readonly isNarrow?: boolean
}

/** Texts may be somebody's: see `Text`. */
const shown = (cell: ComponentChildren): ComponentChildren => (typeof cell === 'string' ? <Text>{cell}</Text> : cell)

/** The link by which a row is opened; keys go from one to the next. */
export function RowLink({ place, children }: { place: string; children: ComponentChildren }) {
  return (
    <a class="row-link quiet-link" href={to(place)}>
      {shown(children)}
    </a>
  )
}

/** A cell without anything: a dash, which a phone leaves out with its name. */
export const None = () => <span class="none">–</span>

/** Whether a press on a row is for the row: not for its links and buttons, and not the end of selecting text. */
const isForRow = ({ target, button }: MouseEvent): boolean =>
  button === 0 &&
  getSelection()?.isCollapsed !== false &&
  !(target instanceof Element && target.closest('a, button, input, label, [popover]') !== null)

function openPlace({ ctrlKey, metaKey }: MouseEvent, place: string): void {
  if (ctrlKey || metaKey) open(to(place), '_blank', 'noopener')
  else go(place)
}

const classOf = ({ isNumber, phone = 'below', isWide }: Column<never>): string =>
  [isNumber && 'is-number', isWide && 'is-wide', `phone-${phone}`].filter(Boolean).join(' ')

/** No row is lower. */
const ROW_PX = 40
/** Read before anything is drawn, when it costs no layout. */
const WINDOW_ROWS = Math.ceil(innerHeight / ROW_PX)

export function Table<Row>({ name, columns, rows, isNarrow = false, ...row }: TableProps<Row>) {
  const drawn = rows.length > WINDOW_ROWS && isOpening.value ? rows.slice(0, WINDOW_ROWS) : rows
  return (
    <table aria-label={name} class={isNarrow ? undefined : 'is-folding'}>
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column.head} scope="col" class={classOf(column)}>
              {column.isBare ? <span class="for-ears">{column.head}</span> : column.head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {drawn.map((data) => (
          <TableRow key={row.keyOf(data)} data={data} columns={columns} {...row} />
        ))}
      </tbody>
    </table>
  )
}

type RowProps<Row> = Pick<TableProps<Row>, 'columns' | 'opens' | 'details'> & { readonly data: Row }

function TableRow<Row>({ data, columns, opens, details }: RowProps<Row>) {
  const isOpen = useSignal(false)
  const place = opens?.(data) ?? null
  const toggle = (): void => {
    isOpen.value = !isOpen.value
  }
  const press = (event: MouseEvent): void => {
    if (!isForRow(event)) return
    if (place !== null) openPlace(event, place)
    else if (details !== undefined) toggle()
  }
  return (
    <>
      <tr class={place === null && details === undefined ? undefined : 'is-open'} onClick={press}>
        {columns.map((column, index) => (
          <td key={column.head} class={classOf(column)} data-head={column.isBare ? undefined : column.head}>
            {index === 0 && details !== undefined ? (
              <button type="button" class="row-link is-toggle" aria-expanded={isOpen.value} onClick={toggle}>
                <Icon name="right" size={12} />
                {shown(column.cell(data))}
              </button>
            ) : (
              shown(column.cell(data))
            )}
          </td>
        ))}
      </tr>
      {isOpen.value && (
        <tr class="details">
          <td colSpan={columns.length}>{details?.(data)}</td>
        </tr>
      )}
    </>
  )
}
