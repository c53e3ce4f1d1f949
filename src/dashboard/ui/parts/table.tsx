/**
 * A generic table. Clicking a row either opens its page or expands its details. On phones, each row folds into two
 * lines: identifying columns first, then labelled values.
 */
import { useSignal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import { isBeforeFirstPaint } from '../first-paint.ts'
import { href, navigate } from '../routes.ts'
import { Icon } from './icon.tsx'
import { Text } from './text.tsx'

export interface Column<Row> {
  readonly head: string
  readonly cell: (row: Row) => ComponentChildren
  readonly isNumber?: boolean
  /**
   * The column's position on phones: the first line, the second line with its header as a label (the default), or
   * hidden.
   */
  readonly phone?: 'above' | 'below' | 'none'
  /** Shows the header only to screen readers, for example in a column of buttons. */
  readonly isHeaderHidden?: boolean
  /** The column takes the remaining width and truncates longer content. */
  readonly isWide?: boolean
  /** Long content continues on further lines instead of being truncated. */
  readonly isWrapped?: boolean
}

export interface TableProps<Row> {
  /** The accessible name of the table. */
  readonly name: string
  readonly columns: readonly Column<Row>[]
  readonly rows: readonly Row[]
  readonly keyOf: (row: Row) => string
  /** Returns the path that a click on the row opens, such as `/queues/mail`. */
  readonly opens?: (row: Row) => string | null
  /** Returns the content that appears below the row when it is expanded. */
  readonly details?: (row: Row) => ComponentChildren
  /** The text that replaces the table when there are no rows. */
  readonly empty?: string
  /** Disables folding on phones, for tables with two or three short columns. */
  readonly isNarrow?: boolean
}

/** Strings may contain user data, so they are rendered through `Text`. */
const renderCell = (cell: ComponentChildren): ComponentChildren =>
  typeof cell === 'string' ? <Text>{cell}</Text> : cell

/** The main link of a row. The `j` and `k` shortcuts move between these links. */
export function RowLink({ target, children }: { target: string; children: ComponentChildren }) {
  return (
    <a class="row-link quiet-link" href={href(target)}>
      {renderCell(children)}
    </a>
  )
}

/** An empty cell. It shows a dash, and is hidden together with its label on phones. */
export const None = () => <span class="none">–</span>

/** Returns false for clicks on a row's links and controls, and for clicks that end a text selection. */
const isRowClick = ({ target, button }: MouseEvent): boolean =>
  button === 0 &&
  getSelection()?.isCollapsed !== false &&
  !(target instanceof Element && target.closest('a, button, input, label, [popover]') !== null)

function openPath({ ctrlKey, metaKey }: MouseEvent, target: string): void {
  if (ctrlKey || metaKey) open(href(target), '_blank', 'noopener')
  else navigate(target)
}

const columnClass = ({ isNumber, phone = 'below', isWide, isWrapped }: Column<never>): string =>
  [isNumber && 'is-number', isWide && 'is-wide', isWrapped && 'is-wrapped', `phone-${phone}`].filter(Boolean).join(' ')

/** The minimum height of a row. */
const ROW_PX = 40
/** Computed before the first render, when reading `innerHeight` does not force a layout. */
const WINDOW_ROWS = Math.ceil(innerHeight / ROW_PX)

export function Table<Row>({ name, columns, rows, empty, isNarrow = false, ...row }: TableProps<Row>) {
  if (rows.length === 0 && empty !== undefined) return <p class="muted">{empty}</p>
  const visibleRows = rows.length > WINDOW_ROWS && isBeforeFirstPaint.value ? rows.slice(0, WINDOW_ROWS) : rows
  return (
    <table aria-label={name} class={isNarrow ? undefined : 'is-folding'}>
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column.head} scope="col" class={columnClass(column)}>
              {column.isHeaderHidden ? <span class="visually-hidden">{column.head}</span> : column.head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {visibleRows.map((data) => (
          <TableRow key={row.keyOf(data)} data={data} columns={columns} {...row} />
        ))}
      </tbody>
    </table>
  )
}

type RowProps<Row> = Pick<TableProps<Row>, 'columns' | 'opens' | 'details'> & { readonly data: Row }

function TableRow<Row>({ data, columns, opens, details }: RowProps<Row>) {
  const isOpen = useSignal(false)
  const target = opens?.(data) ?? null
  const toggle = (): void => {
    isOpen.value = !isOpen.value
  }
  const onClick = (event: MouseEvent): void => {
    if (!isRowClick(event)) return
    if (target !== null) openPath(event, target)
    else if (details !== undefined) toggle()
  }
  return (
    <>
      <tr class={target === null && details === undefined ? undefined : 'is-open'} onClick={onClick}>
        {columns.map((column, index) => (
          <td key={column.head} class={columnClass(column)} data-head={column.isHeaderHidden ? undefined : column.head}>
            {index === 0 && details !== undefined ? (
              <button type="button" class="row-link is-toggle" aria-expanded={isOpen.value} onClick={toggle}>
                <Icon name="right" size={12} />
                <span>{renderCell(column.cell(data))}</span>
              </button>
            ) : (
              renderCell(column.cell(data))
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
