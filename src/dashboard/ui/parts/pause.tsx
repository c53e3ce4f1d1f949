/** Pausing and resuming a queue, wherever that is offered: a pause asks for the reason that everybody will see, and either can be undone. */
import { signal } from '@preact/signals'
import type { QueueDetail } from '../../api.ts'
import { act, askOnce } from '../requests.ts'
import { path } from '../routes.ts'
import { openDialog } from './dialog.tsx'
import { tell } from './toast.tsx'

const place = (queue: string): string => path('queues', queue).slice(1)

async function pause(queue: string, reason: string | null): Promise<void> {
  await act(place(queue), { paused: true, ...(reason && { reason }) })
  tell(`${queue} is paused. What runs ends; nothing new starts.`, { undo: () => resumeQueue(queue) })
}

export async function resumeQueue(queue: string): Promise<void> {
  // Undo gives the queue its reason back.
  const { queue: before } = await askOnce<QueueDetail>(place(queue))
  await act(place(queue), { paused: false })
  tell(`${queue} is resumed.`, { undo: () => pause(queue, before.policy.pause?.reason ?? null) })
}

const reason = signal('')

export function askToPause(queue: string): void {
  reason.value = ''
  openDialog({
    title: `Pause ${queue}?`,
    body: (
      <>
        <p>
          Its running jobs end as usual. No other starts until somebody resumes the queue. New jobs are still taken in.
        </p>
        <label class="field">
          <span>Why? Everybody who looks at the queue sees this.</span>
          <input
            value={reason.value}
            placeholder="The mail provider is down"
            maxLength={200}
            onInput={(event) => {
              reason.value = event.currentTarget.value
            }}
          />
        </label>
      </>
    ),
    label: 'Pause',
    does: () => pause(queue, reason.value.trim() || null),
  })
}
