// Generates documentation from the code: docs/lifecycle.md, docs/errors.md and docs/options.md, and sections of
// docs/keyspace.md (script keys and Redis ACL), docs/schedules.md (clock changes) and docs/metrics.md (series). Run the
// build first. With `--check`, it writes nothing and fails if a page is out of date.
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { ERROR_CODES } from '../dist/src/core/errors.js'
import { FAILURE_CLASSES } from '../dist/src/core/job.js'
import { TRANSITIONS } from '../dist/src/core/job-machine.js'
import { loadCatalog } from '../dist/src/lua/catalog.js'
import { BUCKETS_S, METRICS } from '../dist/src/observe/metric-list.js'
import { clockChangesTable } from './clock-changes.mjs'
import { optionsPage } from './options-page.mjs'
import { aclRules, CONDITIONAL, redisCommands } from './redis-commands.mjs'

const docs = fileURLToPath(new URL('../docs/', import.meta.url))

const MEANING = {
  hold: 'accepted, but waits for a parent',
  schedule: 'not due yet',
  queue: 'can run now',
  due: 'its time has come',
  claim: 'a worker was given the lease',
  complete: 'the handler succeeded',
  retry: 'the attempt failed and budget is left',
  release: 'given back uncharged',
  wait: 'it sleeps or waits for a signal, with its whole budget again',
  expire: 'the lease ran out and budget is left',
  cancel: 'cancelled',
  die: 'dead-lettered: budget used up, a permanent failure, or a passed deadline',
}

function lifecycle() {
  const moves = Object.entries(TRANSITIONS).flatMap(([from, events]) =>
    Object.entries(events).map(([event, to]) => ({ from, event, to })),
  )
  const node = (state) => (state === 'new' ? '[*]' : state)
  const final = Object.entries(TRANSITIONS).flatMap(([state, events]) =>
    Object.keys(events).length === 0 ? [state] : [],
  )
  return `# The lifecycle of a job

Drawn from the machine in \`src/core/job-machine.ts\` by \`node scripts/generate-docs.mjs\`; a test fails when this page is out of date.

\`\`\`mermaid
stateDiagram-v2
${moves.map(({ from, event, to }) => `  ${node(from)} --> ${to}: ${event}`).join('\n')}
${final.map((state) => `  ${state} --> [*]`).join('\n')}
\`\`\`

| from | event | to | when |
|---|---|---|---|
${moves.map(({ from, event, to }) => `| ${from === 'new' ? '(new)' : from} | ${event} | ${to} | ${MEANING[event]} |`).join('\n')}

\`${final.join('`, `')}\` are terminal: no move leaves them. A move that is not in the table is refused by every store.
`
}

function errors() {
  const rows = Object.entries(ERROR_CODES).map(
    ([code, { category, retryable, meaning }]) =>
      `| \`${code}\` | ${category} | ${retryable ? 'yes' : 'no'} | ${meaning} |`,
  )
  const failures = Object.entries(FAILURE_CLASSES).map(([code, kind]) => `| \`${code}\` | ${kind} |`)
  return `# Errors

Made from the tables in \`src/core/errors.ts\` and \`src/core/job.ts\` by \`node scripts/generate-docs.mjs\`; a test fails when this page is out of date.

## Errors of the API

Every rejection is a \`HoldfastError\` with \`code\`, \`category\`, \`retryable\`, \`details\` (the field, limit or id concerned) and \`cause\`.
\`isHoldfastError(error)\` also knows errors of another copy of the package.

| category | who can do something about it |
|---|---|
| caller | the code that made the call |
| conflict | nobody: the job is in another state than the call needs |
| lost | nobody: another worker has the lease |
| unavailable | time, or the operator of the store |
| handler | the author of the handler |
| internal | the authors of Holdfast |

| code | category | retryable | meaning |
|---|---|---|---|
${rows.join('\n')}

## Codes of failed attempts

The code of a failure is, in this order: the \`code\` property of what the handler threw, \`PERMANENT_ERROR\` for a \`PermanentError\`, a
prefix \`CODE: message\` (codes of this table in any letter case, others in capitals), else \`HANDLER_ERROR\`. A code that is not in the table is retryable,
unless the error is permanent: a \`PermanentError\`, or a wrong call of \`ctx.step\`, \`ctx.transaction\`, \`ctx.sleep\` or \`ctx.waitFor\`. So \`ctx.sleep('2s')\`, which lacks
its name, makes a dead letter at once, with \`INVALID_DURATION\`.

| code | class |
|---|---|
${failures.join('\n')}

| class | what follows |
|---|---|
| retryable, timeout, system | a retry while budget is left, then the dead letters with \`MAX_ATTEMPTS_EXCEEDED\` |
| panic | the same, and the dead letters after \`maxCrashes\` crashes in a row, whatever the budget |
| permanent, deadline | the dead letters at once |
| cancelled | cancelled |

\`PARENT_FAILED\` and \`PARENT_LOST\` end jobs that [wait for others](graphs.md) and never ran: the first names the parent that failed, the second one that is not there
any more.
`
}

/** Lists the scripts that receive each key of a queue. */
function keysOfScripts() {
  const scripts = Object.values(loadCatalog()).filter(
    ({ name }) =>
      !/^(?:queue_register|queue_probe|queue_newest|queue_stats|wake_push|keyspace_step|rights_check|topic_register|schedule_\w+|series_\w+|stream_make|stream_join|worker_\w+)$/.test(
        name,
      ),
  )
  const roles = [...new Set(scripts.flatMap(({ keys }) => keys))].filter((role) => !role.startsWith('...'))
  const given = (role, isWriting) =>
    scripts
      .filter((script) => script.keys.includes(role) && script.isWriting === isWriting)
      .map(({ name }) => `\`${name}\``)
      .join(' ')
  return `| role | given to scripts that write | given to scripts that only read |
|---|---|---|
${roles.map((role) => `| \`${role}\` | ${given(role, true)} | ${given(role, false)} |`).join('\n')}
`
}

function permissions() {
  const always = redisCommands().filter((name) => !Object.hasOwn(CONDITIONAL, name))
  const others = redisCommands().filter((name) => Object.hasOwn(CONDITIONAL, name))
  return `A user of its own for each namespace, here \`default\`, with all that is needed and nothing more:

\`\`\`
ACL SETUSER holdfast on >PASSWORD ${aclRules('default', always)}
\`\`\`

${others.map((name) => `- \`+${name}\` beside, for ${CONDITIONAL[name]}.`).join('\n')}

\`INFO\` is the one command of the list that Redis counts among the dangerous; the store reads there who the server is. \`CONFIG GET appendfsync\`
is asked for as well and may be denied: \`durability\` is then taken as \`everysec\`.
`
}

function series() {
  const rows = Object.entries(METRICS).map(
    ([name, { type, labels, of, help }]) =>
      `| \`${name}\` | ${type} | ${of} | ${labels.map((label) => `\`${label}\``).join(' ')} | ${help} |`,
  )
  return `| name | type | of the | labels, besides the namespace | meaning |
|---|---|---|---|---|
${rows.join('\n')}

Histograms have the classes ${BUCKETS_S.join(', ')} and +Inf, in seconds.
`
}

/** Replaces one generated section in a page that is otherwise edited manually. */
function withSection(text, name, section) {
  const begin = `<!-- ${name}: made by scripts/generate-docs.mjs -->\n`
  const end = `<!-- /${name} -->`
  const [from, to] = [text.indexOf(begin), text.indexOf(end)]
  if (from === -1 || to === -1) throw new Error(`the page has no section ${name}`)
  return `${text.slice(0, from)}${begin}\n${section}\n${text.slice(to)}`
}

const keyspace = withSection(
  withSection(readFileSync(`${docs}keyspace.md`, 'utf8'), 'keys', keysOfScripts()),
  'acl',
  permissions(),
)

export const PAGES = {
  'lifecycle.md': lifecycle(),
  'errors.md': errors(),
  'options.md': optionsPage(),
  'keyspace.md': keyspace,
  'metrics.md': withSection(readFileSync(`${docs}metrics.md`, 'utf8'), 'series', series()),
  'schedules.md': withSection(readFileSync(`${docs}schedules.md`, 'utf8'), 'clock-changes', clockChangesTable()),
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  let stale = 0
  for (const [name, text] of Object.entries(PAGES)) {
    if (process.argv.includes('--check')) {
      if (readFileSync(docs + name, 'utf8') !== text) {
        console.error(`docs/${name} is out of date`)
        stale += 1
      }
    } else writeFileSync(docs + name, text)
  }
  process.exitCode = stale === 0 ? 0 : 1
}
