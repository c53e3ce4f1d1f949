// Generates documentation from the code: docs/reference/lifecycle.md, docs/reference/errors.md and docs/reference/api.md, and sections of
// docs/reference/redis-keys.md (script keys and Redis ACL), docs/reference/cron.md (clock changes) and docs/reference/metrics.md (series). Run the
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
  hold: 'the job depends on a parent that has not finished',
  schedule: 'the job is not due yet',
  queue: 'the job is ready to run',
  due: 'the scheduled time was reached',
  claim: 'a worker claimed the job',
  complete: 'the handler succeeded',
  retry: 'the attempt failed and attempts remain',
  release: 'the worker released the job without using an attempt',
  wait: 'the job is suspended to sleep or wait for a signal; its attempt count resets',
  expire: 'the lease expired and attempts remain',
  cancel: 'the job was cancelled',
  die: 'the job was dead-lettered: no attempts remain, the failure was permanent, or the deadline passed',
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

Generated from the state machine in \`src/core/job-machine.ts\` by \`node scripts/generate-docs.mjs\`.
Do not edit this page directly.

\`\`\`mermaid
stateDiagram-v2
${moves.map(({ from, event, to }) => `  ${node(from)} --> ${to}: ${event}`).join('\n')}
${final.map((state) => `  ${state} --> [*]`).join('\n')}
\`\`\`

| from | event | to | when |
|---|---|---|---|
${moves.map(({ from, event, to }) => `| ${from === 'new' ? '(new)' : from} | ${event} | ${to} | ${MEANING[event]} |`).join('\n')}

\`${final.join('`, `')}\` are terminal states. Every store rejects a transition that is not in this table.
`
}

function errors() {
  const rows = Object.entries(ERROR_CODES).map(
    ([code, { category, retryable, meaning }]) =>
      `| \`${code}\` | ${category} | ${retryable ? 'yes' : 'no'} | ${meaning} |`,
  )
  const failures = Object.entries(FAILURE_CLASSES).map(([code, kind]) => `| \`${code}\` | ${kind} |`)
  return `# Errors

Generated from \`src/core/errors.ts\` and \`src/core/job.ts\` by \`node scripts/generate-docs.mjs\`.
Do not edit this page directly.

## Errors of the API

Every rejection is a \`HoldfastError\` with \`code\`, \`category\`, \`retryable\`, \`details\` (the field, limit or id
involved) and \`cause\`.
\`isHoldfastError(error)\` also recognizes errors from another copy of the package.

An "abort reason" is the value of \`ctx.signal.reason\` in a handler that was aborted.

| category | what to do |
|---|---|
| caller | Fix the calling code or its configuration. |
| conflict | Check the state of the job. It does not allow this operation. |
| lost | Stop working on the job. Another worker may have claimed it. |
| unavailable | Retry later, or check the store. |
| handler | Check the handler. |
| internal | Report the error to the Holdfast maintainers. |

| code | category | retryable | meaning |
|---|---|---|---|
${rows.join('\n')}

## Codes of failed attempts

A failed attempt gets the first of these codes that applies:

1. The \`code\` property of the thrown error.
2. \`PERMANENT_ERROR\` for a \`PermanentError\`.
3. The prefix of a message in the form \`CODE: message\`. Codes that are not in the table below must be upper case.
4. \`HANDLER_ERROR\`.

A code that is not in the table is retryable unless the error is permanent. A \`PermanentError\` is permanent, and so is an
invalid call of \`ctx.step\`, \`ctx.transaction\`, \`ctx.sleep\` or \`ctx.waitFor\`. For example, \`ctx.sleep('2s')\` lacks the
name argument, so it dead-letters the job immediately with \`INVALID_DURATION\`.

| code | class |
|---|---|
${failures.join('\n')}

| class | what happens to the job |
|---|---|
| retryable, timeout, system | Retried while attempts remain, then dead-lettered with \`MAX_ATTEMPTS_EXCEEDED\` |
| panic | Retried likewise, but dead-lettered after \`maxCrashes\` consecutive crashes even if attempts remain |
| permanent, deadline | Dead-lettered immediately |
| cancelled | Cancelled |

\`PARENT_FAILED\` and \`PARENT_LOST\` apply to jobs with [dependencies](../guides/dependencies.md) that never ran. \`PARENT_FAILED\` names
the parent that failed, and \`PARENT_LOST\` names a parent that no longer exists.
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
  return `| role | passed to scripts that write | passed to read-only scripts |
|---|---|---|
${roles.map((role) => `| \`${role}\` | ${given(role, true)} | ${given(role, false)} |`).join('\n')}
`
}

function permissions() {
  const always = redisCommands().filter((name) => !Object.hasOwn(CONDITIONAL, name))
  const others = redisCommands().filter((name) => Object.hasOwn(CONDITIONAL, name))
  return `Create one Redis user per namespace. This command grants the minimum permissions for the namespace \`default\`:

\`\`\`
ACL SETUSER holdfast on >PASSWORD ${aclRules('default', always)}
\`\`\`

${others.map((name) => `- Add \`+${name}\` for ${CONDITIONAL[name]}.`).join('\n')}

\`INFO\` is the only listed command in Redis's \`@dangerous\` category. Holdfast uses it to identify the server. Holdfast also
runs \`CONFIG GET appendfsync\`. If that command is denied, it assumes that \`durability\` is \`everysec\`.
`
}

function series() {
  const rows = Object.entries(METRICS).map(
    ([name, { type, labels, of, help }]) =>
      `| \`${name}\` | ${type} | ${of} | ${labels.map((label) => `\`${label}\``).join(' ')} | ${help} |`,
  )
  return `| name | type | scope | labels (besides the namespace) | meaning |
|---|---|---|---|---|
${rows.join('\n')}

The histogram buckets are ${BUCKETS_S.join(', ')} and +Inf, in seconds.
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
  withSection(readFileSync(`${docs}reference/redis-keys.md`, 'utf8'), 'keys', keysOfScripts()),
  'acl',
  permissions(),
)

export const PAGES = {
  'reference/lifecycle.md': lifecycle(),
  'reference/errors.md': errors(),
  'reference/api.md': optionsPage(),
  'reference/redis-keys.md': keyspace,
  'reference/metrics.md': withSection(readFileSync(`${docs}reference/metrics.md`, 'utf8'), 'series', series()),
  'reference/cron.md': withSection(
    readFileSync(`${docs}reference/cron.md`, 'utf8'),
    'clock-changes',
    clockChangesTable(),
  ),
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
