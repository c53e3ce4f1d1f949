/** Shows a queue's limits, their current usage and how often they throttled jobs, with a dialog to edit them. */
import { signal } from '@preact/signals'
import type { RateLimit, ThrottleCount } from '../../../backends/protocol/index.ts'
import type { QueueDetail } from '../../api.ts'
import { isAllowed, mutate } from '../requests.ts'
import { path } from '../routes.ts'
import { ActionButton } from './action-button.tsx'
import { openDialog } from './dialog.tsx'
import { number, plural, span } from './format.ts'
import { Text } from './text.tsx'
import { Time } from './time.tsx'
import { showToast } from './toast.tsx'

const THROTTLE_REASONS: Readonly<Record<ThrottleCount['reason'], string>> = {
  IN_FLIGHT_EXCEEDED: 'by the concurrency limit',
  RATE_EXCEEDED: 'by the rate limit',
  KEY_LIMIT_EXCEEDED: 'by the limit or pause of a key',
  ENQUEUE_RATE_EXCEEDED: 'by the enqueue rate limit',
}

const rateText = (rate: RateLimit | null): string =>
  rate === null ? 'no limit' : `${number(rate.limit)} every ${span(rate.perMs)}`

export function QueueLimits({ detail: { queue, usage, supportsKeys } }: { detail: QueueDetail }) {
  const { policy } = queue
  if (usage === null)
    return (
      <section>
        <h2>Limits</h2>
        <p class="muted">This store does not support queue limits.</p>
      </section>
    )
  const rows = [
    {
      name: 'Concurrency',
      text: policy.maxInFlight === null ? 'no limit' : `${number(usage.inFlight)} of ${number(policy.maxInFlight)}`,
      used: policy.maxInFlight === null ? null : usage.inFlight / policy.maxInFlight,
    },
    { name: 'Rate limit', text: rateText(policy.rate), used: null },
    {
      name: 'Concurrency per key',
      text: policy.maxPerKey === null ? 'no limit' : number(policy.maxPerKey),
      used: null,
    },
    ...(supportsKeys
      ? [
          { name: 'Rate limit per key', text: rateText(policy.ratePerKey ?? null), used: null },
          { name: 'Fair across keys', text: policy.fair === true ? 'on' : 'off', used: null },
        ]
      : []),
    { name: 'Enqueue rate limit', text: rateText(policy.enqueueRate), used: null },
  ]
  return (
    <section>
      <div class="section-head">
        <h2>Limits</h2>
        {isAllowed('limit') && (
          <ActionButton label="Edit…" about="limits" run={() => editLimits(queue.queue, policy)} />
        )}
      </div>
      <dl class="facts">
        {rows.map(({ name, text, used }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd class={text === 'no limit' || text === 'off' ? 'muted' : undefined}>
              {used !== null && <progress value={used} max={1} aria-label={name} />}
              {text}
            </dd>
          </div>
        ))}
      </dl>
      {usage.fullKeys.length > 0 && (
        <p>
          {plural(usage.fullKeys.length, 'key')} at the limit, and {plural(usage.parked, 'job')} blocked:{' '}
          {usage.fullKeys.slice(0, 12).map((key, index) => (
            <code key={index} class="chip">
              <Text>{key}</Text>
            </code>
          ))}
          {usage.fullKeys.length > 12 && ' …'}
        </p>
      )}
      {usage.throttles.map(({ reason, count, lastAt }) => (
        <p key={reason} class="muted">
          Throttled {plural(count, 'time')} {THROTTLE_REASONS[reason]}, most recently <Time at={lastAt} />
        </p>
      ))}
    </section>
  )
}

const PERIODS = { '1s': 'second', '1m': 'minute', '1h': 'hour' } as const
const PERIOD_MS = { '1s': 1_000, '1m': 60_000, '1h': 3_600_000 } as const
type Period = keyof typeof PERIODS

interface RateField {
  readonly limit: string
  readonly per: Period
  /** The current limit, if its period is not one of the dropdown's options. */
  readonly custom: RateLimit | null
}

const fields = signal({ maxInFlight: '', maxPerKey: '', rate: rateField(null), enqueueRate: rateField(null) })

function rateField(rate: RateLimit | null): RateField {
  const per = (Object.keys(PERIODS) as Period[]).find((each) => PERIOD_MS[each] === rate?.perMs)
  return { limit: rate === null ? '' : String(rate.limit), per: per ?? '1s', custom: per === undefined ? rate : null }
}

type Policy = QueueDetail['queue']['policy']

function editLimits(queue: string, policy: Policy): void {
  fields.value = {
    maxInFlight: policy.maxInFlight === null ? '' : String(policy.maxInFlight),
    maxPerKey: policy.maxPerKey === null ? '' : String(policy.maxPerKey),
    rate: rateField(policy.rate),
    enqueueRate: rateField(policy.enqueueRate),
  }
  const before = fields.value
  openDialog({
    title: `Limits for ${queue}`,
    body: (
      <>
        <p>Limits apply across all workers and do not affect running jobs. Leave a field empty for no limit.</p>
        <CountField name="maxInFlight" label="Concurrency" />
        <CountField name="maxPerKey" label="Concurrency per key" />
        <RateFields name="rate" label="Rate limit (job starts)" />
        <RateFields name="enqueueRate" label="Enqueue rate limit (excess jobs are rejected)" />
      </>
    ),
    label: 'Save limits',
    run: async () => {
      const limits = changed(before, fields.value)
      if (Object.keys(limits).length === 0) return
      await mutate(path('queues', queue).slice(1), { limits })
      showToast(`Saved the limits for ${queue}.`)
    },
  })
}

type Fields = typeof fields.value

const countOf = (text: string): number | null => (text.trim() === '' ? null : Number(text))

/** Returns only the edited limits, so that a concurrent change to another limit is not overwritten. */
function changed(before: Fields, after: Fields): Record<string, unknown> {
  const limits: Record<string, unknown> = {}
  for (const name of ['maxInFlight', 'maxPerKey'] as const)
    if (before[name] !== after[name]) limits[name] = countOf(after[name])
  for (const name of ['rate', 'enqueueRate'] as const) {
    const { limit, per } = after[name]
    if (before[name] !== after[name]) limits[name] = limit.trim() === '' ? null : { limit: Number(limit), per }
  }
  return limits
}

const CountField = ({ name, label }: { name: 'maxInFlight' | 'maxPerKey'; label: string }) => (
  <label class="field">
    <span>{label}</span>
    <input
      type="number"
      min={1}
      placeholder="no limit"
      value={fields.value[name]}
      onInput={(event) => {
        fields.value = { ...fields.value, [name]: event.currentTarget.value }
      }}
    />
  </label>
)

function RateFields({ name, label }: { name: 'rate' | 'enqueueRate'; label: string }) {
  const { limit, per, custom } = fields.value[name]
  const set = (change: Partial<RateField>): void => {
    fields.value = { ...fields.value, [name]: { ...fields.value[name], ...change, custom: null } }
  }
  return (
    <fieldset class="field">
      <legend>
        {label}
        {custom !== null && `, currently ${rateText(custom)}`}
      </legend>
      <div class="inline-fields">
        <input
          type="number"
          min={1}
          placeholder="no limit"
          aria-label={label}
          value={limit}
          onInput={(event) => set({ limit: event.currentTarget.value })}
        />
        <select aria-label="Period" value={per} onChange={(event) => set({ per: event.currentTarget.value as Period })}>
          {Object.entries(PERIODS).map(([value, word]) => (
            <option key={value} value={value}>
              per {word}
            </option>
          ))}
        </select>
      </div>
    </fieldset>
  )
}
