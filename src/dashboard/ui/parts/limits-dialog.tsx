/** The dialog that edits a queue's limits. */
import { signal } from '@preact/signals'
import type { QueueDetail } from '../../../admin/api.ts'
import {
  burstOf,
  type CountName,
  describeLimits,
  editedLimits,
  type Fields,
  LIMIT_LABELS,
  type RateName,
  storedLimits,
  toFields,
  withFormLabels,
} from '../limit-fields.ts'
import { fetchOnce, mutate } from '../requests.ts'
import { apiPath } from '../routes.ts'
import { openDialog } from './dialog.tsx'
import { Checkbox, Select } from './form.tsx'
import { askIfChanged } from './newer-change.tsx'
import { showToast } from './toast.tsx'

const fields = signal(toFields({}))

function edit(change: Partial<Fields>): void {
  fields.value = { ...fields.value, ...change }
}

/** Reads the limits again, because those on the page come from a cache. */
export async function editLimits(queue: string): Promise<void> {
  const {
    queue: { policy },
    supportsKeys,
  } = await fetchOnce<QueueDetail>(`${apiPath('queues', queue)}?fresh`)
  const before = toFields(policy)
  fields.value = before
  openDialog({
    title: `Limits for ${queue}`,
    body: (
      <>
        <p>Limits apply across all workers and do not affect running jobs. Leave a field empty for no limit.</p>
        <CountField name="maxInFlight" />
        <CountField name="maxPerKey" />
        <RateFields name="rate" note=" (job starts)" />
        {supportsKeys && <RateFields name="ratePerKey" />}
        <RateFields name="enqueueRate" note=" (excess jobs are rejected)" />
        {supportsKeys && <FairField />}
        <ExpectedWaitField />
      </>
    ),
    label: 'Save limits',
    run: async () => {
      const limits = editedLimits(before, fields.value)
      if (Object.keys(limits).length === 0) return
      await askIfChanged({
        seen: storedLimits(policy, limits),
        write: async (seen) => {
          await mutate(apiPath('queues', queue), { limits, seen }).catch((error: Error) => {
            error.message = withFormLabels(error.message)
            throw error
          })
          showToast(`Saved the limits for ${queue}.`)
        },
        describe: (current) =>
          `The limits of ${queue} have changed since you opened the form. ${describeLimits(current)}`,
        label: 'Save anyway',
      })
    },
  })
}

const FairField = () => (
  <Checkbox
    label="Fair across keys (serve the concurrency keys in turn)"
    isChecked={fields.value.fair}
    onChange={(fair) => edit({ fair })}
  />
)

const ExpectedWaitField = () => (
  <label class="field">
    <span>Expected wait (shorter waits are not reported)</span>
    <input
      placeholder="such as 30m or 6h"
      value={fields.value.expectedWait}
      onInput={(event) => edit({ expectedWait: event.currentTarget.value })}
    />
  </label>
)

/** An input of the type `number` reports a typo as an empty value, which would remove the limit. */
const COUNT_INPUT = { inputMode: 'numeric', placeholder: 'no limit', autocomplete: 'off' } as const

const CountField = ({ name }: { name: CountName }) => (
  <label class="field">
    <span>{LIMIT_LABELS[name]}</span>
    <input
      {...COUNT_INPUT}
      value={fields.value[name]}
      onInput={(event) => edit({ [name]: event.currentTarget.value })}
    />
  </label>
)

function RateFields({ name, note = '' }: { name: RateName; note?: string }) {
  const rate = fields.value[name]
  return (
    <fieldset class="field">
      <legend>
        {LIMIT_LABELS[name]}
        {note}
      </legend>
      <div class="inline-fields">
        <input
          {...COUNT_INPUT}
          aria-label={LIMIT_LABELS[name]}
          value={rate.limit}
          onInput={(event) => edit({ [name]: { ...rate, limit: event.currentTarget.value } })}
        />
        <Select
          label="Period"
          value={rate.per}
          options={rate.periods}
          onChange={(per) => edit({ [name]: { ...rate, per } })}
        />
        {name !== 'enqueueRate' && (
          <label class="burst">
            <span class="muted">burst</span>
            <input
              {...COUNT_INPUT}
              placeholder="= limit"
              aria-label={`${LIMIT_LABELS[name]}, burst`}
              value={burstOf(rate)}
              onInput={(event) => edit({ [name]: { ...rate, typedBurst: event.currentTarget.value } })}
            />
          </label>
        )}
      </div>
    </fieldset>
  )
}
