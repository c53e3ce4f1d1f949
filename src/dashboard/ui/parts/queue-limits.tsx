/** The limits of a queue: what is allowed, what of it is used, how often each held something back, and a dialog that changes them. */
import { signal } from '@preact/signals'
import type { RateLimit, ThrottleCount } from '../../../backends/protocol/index.ts'
import type { QueueDetail } from '../../api.ts'
import { act, may } from '../requests.ts'
import { path } from '../routes.ts'
import { Act } from './act.tsx'
import { openDialog } from './dialog.tsx'
import { many, number, span } from './format.ts'
import { Text } from './text.tsx'
import { Time } from './time.tsx'
import { tell } from './toast.tsx'

const HELD: Readonly<Record<ThrottleCount['reason'], string>> = {
  IN_FLIGHT_EXCEEDED: 'for its running jobs',
  RATE_EXCEEDED: 'for its rate of starts',
  KEY_LIMIT_EXCEEDED: 'for a key',
  ENQUEUE_RATE_EXCEEDED: 'for its rate of new jobs, which were refused',
}

const rateText = (rate: RateLimit | null): string =>
  rate === null ? 'no limit' : `${number(rate.limit)} every ${span(rate.perMs)}`

export function QueueLimits({ detail: { queue, usage } }: { detail: QueueDetail }) {
  const { policy } = queue
  if (usage === null)
    return (
      <section>
        <h2>Limits</h2>
        <p class="second">This store has no limits for queues.</p>
      </section>
    )
  const rows = [
    {
      name: 'Running at once',
      text: policy.maxInFlight === null ? 'no limit' : `${number(usage.inFlight)} of ${number(policy.maxInFlight)}`,
      used: policy.maxInFlight === null ? null : usage.inFlight / policy.maxInFlight,
    },
    { name: 'Starts', text: rateText(policy.rate), used: null },
    {
      name: 'Running of one key',
      text: policy.maxPerKey === null ? 'no limit' : number(policy.maxPerKey),
      used: null,
    },
    { name: 'New jobs', text: rateText(policy.enqueueRate), used: null },
  ]
  return (
    <section>
      <div class="section-head">
        <h2>Limits</h2>
        {may('limit') && <Act label="Change…" about="limits" does={() => askForLimits(queue.queue, policy)} />}
      </div>
      <dl class="facts">
        {rows.map(({ name, text, used }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd class={text === 'no limit' ? 'second' : undefined}>
              {used !== null && <progress value={used} max={1} aria-label={name} />}
              {text}
            </dd>
          </div>
        ))}
      </dl>
      {usage.fullKeys.length > 0 && (
        <p>
          {many(usage.fullKeys.length, 'key')} at the limit, and {many(usage.parked, 'job')} set aside for them:{' '}
          {usage.fullKeys.slice(0, 12).map((key) => (
            <code key={key} class="chip">
              <Text>{key}</Text>
            </code>
          ))}
          {usage.fullKeys.length > 12 && ' …'}
        </p>
      )}
      {usage.throttles.map(({ reason, count, lastAt }) => (
        <p key={reason} class="second">
          Held back {many(count, 'time')} {HELD[reason]}, last <Time at={lastAt} />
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
  /** A period that the list does not have. */
  readonly kept: RateLimit | null
}

const fields = signal({ maxInFlight: '', maxPerKey: '', rate: rateField(null), enqueueRate: rateField(null) })

function rateField(rate: RateLimit | null): RateField {
  const per = (Object.keys(PERIODS) as Period[]).find((each) => PERIOD_MS[each] === rate?.perMs)
  return { limit: rate === null ? '' : String(rate.limit), per: per ?? '1s', kept: per === undefined ? rate : null }
}

type Policy = QueueDetail['queue']['policy']

function askForLimits(queue: string, policy: Policy): void {
  fields.value = {
    maxInFlight: policy.maxInFlight === null ? '' : String(policy.maxInFlight),
    maxPerKey: policy.maxPerKey === null ? '' : String(policy.maxPerKey),
    rate: rateField(policy.rate),
    enqueueRate: rateField(policy.enqueueRate),
  }
  const before = fields.value
  openDialog({
    title: `Limits of ${queue}`,
    body: (
      <>
        <p>They hold for all workers together, from the next start on. An empty field is no limit.</p>
        <CountField name="maxInFlight" label="Running at once" />
        <CountField name="maxPerKey" label="Running at once of one concurrency key" />
        <RateFields name="rate" label="Starts" />
        <RateFields name="enqueueRate" label="New jobs; more are refused" />
      </>
    ),
    label: 'Set limits',
    does: async () => {
      const limits = changed(before, fields.value)
      if (Object.keys(limits).length === 0) return
      await act(path('queues', queue).slice(1), { limits })
      tell(`The limits of ${queue} are set.`)
    },
  })
}

type Fields = typeof fields.value

const countOf = (text: string): number | null => (text.trim() === '' ? null : Number(text))

/** Only what was changed, so that nothing is taken from somebody who changes another limit meanwhile. */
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
  const { limit, per, kept } = fields.value[name]
  const set = (change: Partial<RateField>): void => {
    fields.value = { ...fields.value, [name]: { ...fields.value[name], ...change, kept: null } }
  }
  return (
    <fieldset class="field">
      <legend>
        {label}
        {kept !== null && `: ${rateText(kept)} now`}
      </legend>
      <div class="together">
        <input
          type="number"
          min={1}
          placeholder="no limit"
          aria-label={label}
          value={limit}
          onInput={(event) => set({ limit: event.currentTarget.value })}
        />
        <select
          aria-label="in each"
          value={per}
          onChange={(event) => set({ per: event.currentTarget.value as Period })}
        >
          {Object.entries(PERIODS).map(([value, word]) => (
            <option key={value} value={value}>
              a {word}
            </option>
          ))}
        </select>
      </div>
    </fieldset>
  )
}
