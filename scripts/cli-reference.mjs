// Generates the commands and flags of docs/reference/cli.md from the output of `holdfast help`.
import { dispatch } from '../dist/src/cli/dispatch.js'
import { fill } from './api-reference/wrap.mjs'

const BULK_RESULT = '`{total, done, skipped, failed, errors}`'

/** Every command by section, with the text that the help lacks: its JSON output, and then any notes. */
const SECTIONS = {
  'Inspecting jobs': {
    jobs: [
      '`{jobs, cursor, looked}`. `--input` and `--preview` add `preview` to each job, and `--input` adds `unsearched`',
      '`--input` [searches inputs](../operations/dashboard.md#searching-inputs) without a time limit.',
    ],
    dlq: [
      '`{jobs, cursor, looked}`. `--replay` prints `{operation, replayed, skipped, failed, errors}`, and its dry run has `dryRun` and `repeatedSteps` instead of `operation`',
    ],
    job: [
      'the job record with `input`, `output`, `history` and the fields of `steps`. `--graph` prints `{id, type, state, parents, children, more}`, plus `invokedBy` and `subJobs` if present',
      'Shows the last 30 steps, and with `--graph` the first 10 sub-jobs of each call. A value above 256 kB appears as its size: download it with `--save-input FILE` or `--save-output FILE`.',
    ],
    steps: ['`{steps, waits, running, unawaited}`, and `retrying` if a step will be tried again'],
    logs: ['`{lines}`'],
    watch: ['one `{value, cursor, attempt}` per line', 'See [Watch](#watch) for its output and exit codes.'],
    explain: ['the `Explanation` that `hf.explain` returns'],
    machine: ['`{format, text, way}`'],
    inspect: ['`{url}`', 'The [inspector](../guides/xstate-tools.md) runs until you stop the command.'],
  },
  'Changing jobs': {
    enqueue: [
      '`{id, deduplicated, state}`. `--jsonl` prints `{enqueued, ids}` with one ID per input, and `skipped` if you pass a key',
      'With `--jsonl`, the other flags apply to all jobs. If a line is invalid, nothing is stored. The file must fit in memory. `--idempotency-key` makes the command [safe to repeat](#repeating-an-import).',
    ],
    cancel: [
      `\`{id, outcome}\`. \`--all\` prints ${BULK_RESULT}`,
      '`--all` [waits 8 s on a terminal](#changing-many-jobs), and exits with 1 if a job could not be changed.',
    ],
    redrive: [
      BULK_RESULT,
      'Each dead letter is [redriven](../guides/replay.md#redrive-dead-letters) once. Exits with 1 if a job could not be redriven.',
    ],
    replay: [
      '`{id, replayOf}`',
      'A [replay](../guides/replay.md) is a new job. A failed job that has finished steps needs `--resume`, `--restart` or `--from-step`.',
    ],
    retry: [
      `\`{id, ready}\`, and \`ended\` with the name of the sleep, wait or backoff that it ended. \`--all\` prints ${BULK_RESULT}`,
      'With an ID, it ends only the earliest sleep, wait or backoff. `--all` ends no sleep, wait or timer. It [can wait 8 s on a terminal](#changing-many-jobs), and exits with 1 if a job could not be changed.',
    ],
    signal: ['`{id, name, outcome}`', 'Exits with 1 if the job has finished.'],
    event: ['`{id, deduplicated, name, key}`', 'If the key already has an event, the first value remains.'],
    remove: ['`{id, removed}`'],
  },
  Queues: {
    queues: ['`{queues, policies}`'],
    stats: ['the `Stats`, and `policy` if a queue is given'],
    pause: ['`{queue, paused}`, and `key` and `forMs` if given'],
    resume: ['`{queue, paused}`, and `key` if given'],
    limit: ["the report of `hf.policy`. `--key` prints the key's entry of `hf.keys`, with `queue` and `isPartial`"],
    keys: ['`{queue, keys, cursor, isPartial}`'],
    limits: ['`{limits}`', 'Lists up to 200 keys of [named limits](../guides/limits.md#monitoring-named-limits).'],
    purge: ['`{queue, removed}`', 'Without `--older-than`, it deletes all jobs in these states.'],
  },
  Schedules: {
    schedules: ['`{schedules}`. Each schedule has its most recent run in `last`'],
    schedule: ['`{id, jobId}` for `run`, `{id, paused}` for `pause` and `resume`, and `{id, removed}` for `remove`'],
  },
  Entities: {
    entities: [
      '`{kinds}`, or `{queue, name, entities, cursor}` with a name. `--send` and `--resume` print `{queue, name, sent, looked}`',
      '`--queue` is required if several queues have the name, or if the kind has neither a stored key nor a live worker.',
    ],
    entity: [
      '`{queue, name, key, record, state, sequence, pending, pendingCount, history}` for `show`, and otherwise `{id, deduplicated}`',
      '`show` lists the first 20 pending messages and the last 20 finished ones. `delete` takes effect after the pending messages have run. For a key that starts with a hyphen, put the flags first and then `--`: `holdfast entity show --json -- cart -17`.',
    ],
  },
  'Topics and streams': {
    topics: ['`{topics}`'],
    topic: ['`{topic, partition, id}` for `fail-head`, and `{topic, partitions}` for `repartition`'],
    streams: ['`{streams}`'],
    stream: [
      '`{events}` for `read`, `{stream, groups}` for `lag`, `{stream, group, lag}` for `reset`, `{stream, removed, missed}` for `prune`, and `{stream, deleted}` for `delete`',
      "Without flags, `prune` applies the stream's retention. `delete` also deletes the events and the consumer groups.",
    ],
    tail: ['one event per line, until you stop the command'],
  },
  'Workers and the store': {
    work: [
      '`{workerId, completed, failed, dead}`, or `{taken, stopped}` with `--until-empty`',
      'See [Running a worker](#running-a-worker) for the module and the shutdown.',
    ],
    workers: ['`{workers}`'],
    dashboard: [
      '`{url}`, and `enqueueToken` if the command generated one',
      'The [dashboard](../operations/dashboard.md) runs until you stop the command. `HOLDFAST_ENQUEUE_TOKEN` must have at least 16 characters. Without it, `--allow-enqueue` prints a new token at each start.',
    ],
    maintain: ['`{reaped, pruned, outputsDropped, promoted, deadlined, fired, …}`'],
    archive: ['`{namespace, state, bytes, moved}`', 'See [the archive](../operations/redis.md#the-archive).'],
    reencrypt: [
      '`{namespace, reencrypted, remaining, unreadable}`',
      'See [key rotation](../guides/large-values.md#rotate-a-key).',
    ],
    migrate: [
      '`{url, store, schemaVersion, migrations}`, and `sql` with `--dry-run`',
      'Read about [breaking releases](earlier-releases.md#breaking-releases) before you pass `--force`.',
    ],
    move: [
      '`{outcome, namespace, from, to, records, skippedJobs, lostCapabilities, problems}`. `--reopen` prints `{outcome, store, openTarget}`',
      'Follow the steps for [moving to another store](../operations/stores.md#moving-to-another-store).',
    ],
    import: [
      '`{isDryRun, bullmqVersion, queues, skipped, warnings}`',
      'Follow the steps for [importing jobs](../guides/migrating.md#importing-the-remaining-jobs).',
    ],
    doctor: [
      '`{ok, url, checks: [{name, status, found, advice}]}`',
      'See [Checking an installation](#checking-an-installation) for the causes of a failure.',
    ],
    demo: ['see [The demo](#the-demo)'],
  },
}

async function help(...words) {
  let text = ''
  const stream = { write: (chunk) => (text += chunk) }
  const code = await dispatch(['help', ...words], { env: {}, stdout: stream, stderr: stream })
  if (code !== 0) throw new Error(text)
  return text
}

const markFlags = (text) => text.replace(/(?<!`)--[a-z][a-z-]*/g, '`$&`')
const sentence = (text) => `${markFlags(text[0].toUpperCase() + text.slice(1))}.`
/** Wraps prose at 120 columns. */
const paragraph = (text) => text.replace(/(?=.{121})(.{1,120}) /g, '$1\n')

function flagTable(text) {
  const rows = [...text.matchAll(/^ {2}(--[a-z-]+(?: [A-Z]+)?) {2,}(\S.*)/gm)].map(
    ([, flag, meaning]) => `| \`${flag}\` | ${markFlags(meaning).replaceAll('|', '\\|')} |`,
  )
  return rows.length === 0 ? '' : ['| Flag | Meaning |', '|---|---|', ...rows].join('\n')
}

/** Gives each form of a command its own line, and keeps a flag together with its value. */
function synopsis(name, usage) {
  const [forms, remark] = usage.split(/ +\((.*)\)$/)
  const lines = forms
    .split(new RegExp(` \\| (?=${name} )`))
    .flatMap((form) => fill(form.split(/ (?=[[|])/), 'holdfast ', '  '))
  return ['```text', ...lines, ...(remark === undefined ? [] : [`(${remark})`]), '```'].join('\n')
}

async function commandSection([name, [json, notes = '']]) {
  const text = await help(name)
  const [usage, summary] = text.replace('usage: holdfast ', '').split('\n')
  const parts = [
    sentence(summary),
    synopsis(name, usage),
    flagTable(text),
    paragraph(notes),
    paragraph(`JSON: ${json}.`),
  ]
  return [`### \`holdfast ${name}\``, ...parts].filter(Boolean).join('\n\n')
}

export async function cliCommands() {
  const overview = await help()
  const listed = Object.values(SECTIONS).flatMap(Object.keys)
  const missing = overview.match(/(?<=^ {2})[a-z]+/gm).filter((name) => !listed.includes(name))
  if (missing.length > 0) throw new Error(`add ${missing.join(', ')} to SECTIONS in scripts/cli-reference.mjs`)
  const parts = [flagTable(overview)]
  for (const [title, commands] of Object.entries(SECTIONS))
    parts.push(`## ${title}`, ...(await Promise.all(Object.entries(commands).map(commandSection))))
  return `${parts.join('\n\n')}\n`
}
