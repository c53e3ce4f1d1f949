// The behaviour of cron expressions at daylight saving changes. These rows generate the table in docs/reference/cron.md, and
// test/unit/rules/schedules/schedule-tick.test.ts verifies each one.

/** `ticks` lists every tick after `after`, up to `until`. */
export const CLOCK_CHANGES = [
  {
    ...{ cron: '30 2 * * *', timeZone: 'America/New_York' },
    ...{ after: '2025-03-08T12:00Z', until: '2025-03-10T12:00Z' },
    ticks: ['2025-03-09T07:00Z', '2025-03-10T06:30Z'],
    meaning: 'A skipped time runs once, directly after the change.',
  },
  {
    ...{ cron: '30 1 * * *', timeZone: 'America/New_York' },
    ...{ after: '2025-11-01T12:00Z', until: '2025-11-03T12:00Z' },
    ticks: ['2025-11-02T05:30Z', '2025-11-03T06:30Z'],
    meaning: 'A repeated time runs only the first time.',
  },
  {
    ...{ cron: '30 1-2 * * *', timeZone: 'America/New_York' },
    ...{ after: '2025-03-09T00:00Z', until: '2025-03-09T12:00Z' },
    ticks: ['2025-03-09T06:30Z', '2025-03-09T07:00Z'],
    meaning: 'Lists and ranges also count as fixed times.',
  },
  {
    ...{ cron: '0 * * * *', timeZone: 'America/New_York' },
    ...{ after: '2025-03-09T05:00Z', until: '2025-03-09T08:00Z' },
    ticks: ['2025-03-09T06:00Z', '2025-03-09T07:00Z', '2025-03-09T08:00Z'],
    meaning: 'With `*` or a step, runs stay evenly spaced across a skipped hour.',
  },
  {
    ...{ cron: '*/30 * * * *', timeZone: 'America/New_York' },
    ...{ after: '2025-11-02T05:00Z', until: '2025-11-02T07:00Z' },
    ticks: ['2025-11-02T05:30Z', '2025-11-02T06:00Z', '2025-11-02T06:30Z', '2025-11-02T07:00Z'],
    meaning: 'With `*` or a step, the job runs in both passes of a repeated hour.',
  },
  {
    ...{ cron: '30 1 * * *', timeZone: 'Australia/Lord_Howe' },
    ...{ after: '2025-04-04T12:00Z', until: '2025-04-06T16:00Z' },
    ticks: ['2025-04-04T14:30Z', '2025-04-05T14:30Z', '2025-04-06T15:00Z'],
    meaning: 'The same rules apply to a 30-minute change.',
  },
]

const shown = (tick, timeZone) =>
  new Intl.DateTimeFormat('en-US', {
    ...{
      month: 'short',
      day: 'numeric',
      hour: '2-digit',
      minute: '2-digit',
      hourCycle: 'h23',
      timeZoneName: 'shortOffset',
    },
    timeZone,
  }).format(new Date(tick))

export const clockChangesTable = () => `| Expression | Time zone | Runs | Rule |
|---|---|---|---|
${CLOCK_CHANGES.map(({ cron, timeZone, ticks, meaning }) => `| \`${cron}\` | ${timeZone} | ${ticks.map((tick) => shown(tick, timeZone)).join('<br>')} | ${meaning} |`).join('\n')}
`
