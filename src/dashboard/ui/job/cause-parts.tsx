/** What the list of causes and the page of one have in common. */
import type { CauseInfo, Causes } from '../../job-api.ts'
import { Text } from '../parts/text.tsx'
import { askToOperate } from './operation-dialog.tsx'

/** Code and message without what differs from job to job, and where it was thrown. */
export function Cause({ cause: { code, text, frame, isNew } }: { cause: CauseInfo }) {
  const isSaid = code === 'HANDLER_ERROR' || code === 'OTHER' || text.includes(code)
  return (
    <span class="cause">
      {isNew && <b class="is-new">new</b>}
      {!isSaid && <Text>{`${code}: `}</Text>}
      <Text>{text}</Text>
      {frame !== null && (
        <span class="second">
          {' in '}
          <Text>{frame}</Text>
        </span>
      )}
    </span>
  )
}

/** While they are still being counted the page asks sooner, and soonest at the beginning. */
export const pauseAfterCauses = (causes: Causes | null): number => {
  if (causes?.isOver !== false) return 5_000
  return causes.looked < 200 ? 300 : 1_000
}

/** On all of them, as they were when they were counted. */
export const actOnCause = (
  action: 'replay' | 'remove',
  { id, count }: CauseInfo,
  { asOf, isOver }: { readonly asOf: number; readonly isOver: boolean },
): void =>
  askToOperate({
    action,
    filter: { states: ['dlq'], cause: id },
    total: { count, isMore: !isOver },
    asOf,
    whose: 'dead letters of this cause',
  })
