/** The buttons that answer an agent's request to call a tool. */
import { signal } from '@preact/signals'
import { toolOfApproval } from '../../../core/approvals.ts'
import type { JobId } from '../../../core/job.ts'
import type { OpenWait } from '../../../explain/step-status.ts'
import type { JobActionResult } from '../../job-api.ts'
import { ActionButton } from '../parts/action-button.tsx'
import { openDialog } from '../parts/dialog.tsx'
import { TextField } from '../parts/form.tsx'
import { Text } from '../parts/text.tsx'
import { showToast } from '../parts/toast.tsx'
import { mutate } from '../requests.ts'
import { jobApiPath } from '../routes.ts'

const REASON_CHARS = 1_000

function confirmAnswer(id: JobId, wait: OpenWait, approved: boolean): void {
  const verb = approved ? 'Approve' : 'Deny'
  const reason = signal('')
  openDialog({
    title: `${verb} this tool call?`,
    body: (
      <>
        <p>
          The agent {approved ? 'calls' : 'continues without calling'} <Text as="b">{toolOfApproval(wait.name)}</Text>.
          This cannot be undone.
        </p>
        <Text as="p" class="id muted">
          {wait.name}
        </Text>
        {!approved && <TextField label="Reason for the model (optional)" text={reason} maxLength={REASON_CHARS} />}
      </>
    ),
    label: `${verb} call`,
    run: async () => {
      const value = { approved, ...(reason.value !== '' && { reason: reason.value }) }
      const { outcome } = await mutate<JobActionResult>(`${jobApiPath(id)}/signal`, { name: wait.signal, value })
      if (outcome === 'already_terminal')
        throw new Error('The answer was not sent because the job has already finished.')
      showToast(
        outcome === 'delivered'
          ? 'Answer delivered. The job will resume.'
          : 'Answer sent. It counts unless the call was already answered or has timed out.',
      )
    },
  })
}

export const ApprovalButtons = ({ id, wait }: { id: JobId; wait: OpenWait }) => (
  <>
    <ActionButton label="Approve…" kind="main" run={() => confirmAnswer(id, wait, true)} />
    <ActionButton label="Deny…" run={() => confirmAnswer(id, wait, false)} />
  </>
)
