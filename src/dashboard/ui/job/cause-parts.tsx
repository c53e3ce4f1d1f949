/** Components and actions that the dead-letter list and the error group screen share. */

import { openCount } from '../../../core/replayed.ts'
import type { CauseInfo, Causes } from '../../job-api.ts'
import { causeFilter } from '../../server/preload.ts'
import { ActionButton } from '../parts/action-button.tsx'
import { number } from '../parts/format.ts'
import { Text } from '../parts/text.tsx'
import { isAllowed } from '../requests.ts'
import { confirmOperation } from './operation-dialog.tsx'

/** Shows the error code, the normalized message and the stack frame of an error group. */
export function Cause({ cause: { code, text, frame, isNew } }: { cause: CauseInfo }) {
  const hidesCode = code === 'HANDLER_ERROR' || code === 'OTHER' || text.includes(code)
  return (
    <span class="cause">
      {isNew && <b class="is-new">new</b>}
      {!hidesCode && <Text>{`${code}: `}</Text>}
      <Text>{text}</Text>
      {frame !== null && (
        <span class="muted">
          {' in '}
          <Text>{frame}</Text>
        </span>
      )}
    </span>
  )
}

/** Polls faster while the server is still scanning dead letters, and fastest at the start of the scan. */
export const causesPollInterval = (causes: Causes | null): number => {
  if (causes?.isOver !== false) return 5_000
  return causes.looked < 200 ? 300 : 1_000
}

/** Starts a bulk operation on the dead letters that were in the group at `asOf` and match the page's filter. */
export const actOnCause = (
  action: 'replay' | 'remove',
  { id, count, replayed = 0 }: CauseInfo,
  { asOf, isOver }: { readonly asOf: number; readonly isOver: boolean },
): void =>
  confirmOperation({
    action,
    filter: {
      ...Object.fromEntries(causeFilter(new URLSearchParams(location.search))),
      states: ['dlq'],
      cause: id,
      ...(action === 'replay' && replayed > 0 && { replayed: false }),
    },
    total: { count: action === 'replay' ? count - replayed : count, isMore: !isOver },
    asOf,
    noun: 'dead letters with this error',
  })

interface ReplayCauseProps {
  readonly cause: CauseInfo
  readonly scan: Pick<Causes, 'nowMs' | 'isOver'>
  readonly about?: string
  readonly kind?: 'main' | 'plain'
}

/** Offers to replay the open dead letters of a group. An unfinished scan may still find some. */
export function ReplayCause({ cause, scan: { nowMs, isOver }, ...button }: ReplayCauseProps) {
  const open = openCount(cause)
  if (open === 0 && isOver) return <span class="muted">All replayed</span>
  if (!isAllowed('replay')) return null
  return (
    <ActionButton
      {...button}
      label={`Replay ${number(open)}${isOver ? '' : '+'}…`}
      run={() => actOnCause('replay', cause, { asOf: nowMs, isOver })}
    />
  )
}
