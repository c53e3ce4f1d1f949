// Posts new findings to a Slack incoming webhook, grouped by kind, with a link to the dashboard page for the repair.
// docs/operations/monitoring.md shows how to run it. For another chat service, replace `toMessage`.

/** Slack accepts 50 blocks per message, and 3,000 characters per block. Further problems wait for the next check. */
const PROBLEMS_PER_MESSAGE = 20
const TEXT_CHARS_MAX = 2_000
const LINES_PER_PROBLEM = 10
/** A finding that returns sooner is not posted again, so that a flapping finding does not flood the channel. */
const FORGET_AFTER_CHECKS = 5

/** Returns a function that checks once. It rejects if the post fails, and its next call then tries again. */
export function findingsPoster(hf, { webhookUrl, dashboardUrl }) {
  for (const [name, url] of Object.entries({ webhookUrl, dashboardUrl }))
    if (!URL.canParse(url)) throw new TypeError(`${name}: expected an absolute URL`)
  /** The posted findings by key. The text cannot identify a finding, because it contains counts and durations. */
  const posted = new Map()
  /** The kinds that were posted, and whose end was not. */
  const openKinds = new Set()
  let previousKeys = new Set()
  let checks = 0

  function isNew(sameKey) {
    const last = posted.get(sameKey[0].key)
    return last === undefined || sameKey.length > last.count || countBad(sameKey) > last.badCount
  }

  /** Returns the findings that two checks in a row have reported, so that a deployment or a restart is not posted. */
  async function check() {
    let findings
    let hasFailed = false
    try {
      findings = await hf.findings()
      // A failed check does not count, because it cannot show that a problem has ended.
      checks += 1
    } catch (error) {
      if (error.code === 'CLOSED') throw error
      findings = [outage(error)]
      hasFailed = true
    }
    const keys = new Set(findings.map(({ key }) => key))
    const lasting = findings.filter(({ key }) => previousKeys.has(key))
    previousKeys = hasFailed ? new Set([...previousKeys, ...keys]) : keys
    for (const [key, last] of posted) {
      if (keys.has(key)) last.seenAt = checks
      else if (checks - last.seenAt >= FORGET_AFTER_CHECKS) posted.delete(key)
    }
    const kinds = new Set([...findings, ...posted.values()].map(({ kind }) => kind))
    const isComplete = !hasFailed && !findings.partial
    return { lasting, ended: isComplete ? [...openKinds].filter((kind) => !kinds.has(kind)) : [] }
  }

  return async function postNewFindings() {
    const { lasting, ended } = await check()
    const added = new Set(groupBy(lasting, 'key').filter(isNew).flat())
    // New findings come first, so that a long problem shows what has changed.
    const problems = groupBy([...added, ...lasting.filter((finding) => !added.has(finding))], 'kind')
      .filter(([first]) => added.has(first))
      .slice(0, PROBLEMS_PER_MESSAGE)
    if (problems.length === 0 && ended.length === 0) return
    await post(webhookUrl, toMessage(problems, ended, dashboardUrl))
    for (const kind of ended) openKinds.delete(kind)
    for (const sameKey of groupBy(problems.flat(), 'key').filter(isNew)) {
      const [{ key, kind }] = sameKey
      posted.set(key, { kind, count: sameKey.length, badCount: countBad(sameKey), seenAt: checks })
      openKinds.add(kind)
    }
  }
}

const outage = (error) => ({
  key: 'outage',
  kind: 'store_outage',
  level: 'bad',
  subject: 'Store',
  text: `could not read the findings: ${error.message}`,
  advice: 'Run holdfast doctor.',
  dashboardPath: '/',
})

const countBad = (findings) => findings.filter(({ level }) => level === 'bad').length

function groupBy(findings, field) {
  const groups = new Map()
  for (const finding of findings) {
    if (!groups.has(finding[field])) groups.set(finding[field], [])
    groups.get(finding[field]).push(finding)
  }
  return [...groups.values()]
}

/** Findings quote error messages and pause reasons. As `plain_text`, those cannot become mentions or formatting. */
const plainText = (text) => ({ type: 'section', text: { type: 'plain_text', text, emoji: false } })

function toMessage(problems, endedKinds, dashboardUrl) {
  const blocks = problems.flatMap((findings) => {
    const [{ advice, dashboardPath }] = findings
    const lines = findings
      .slice(0, LINES_PER_PROBLEM)
      .map(({ level, subject, text }) => `[${level}] ${subject}: ${text}`)
    const more = findings.length > lines.length ? `\nand ${findings.length - lines.length} more` : ''
    // The overview lists the findings of all queues.
    const path = findings.every((finding) => finding.dashboardPath === dashboardPath) ? dashboardPath : '/'
    const link = `${String(dashboardUrl).replace(/\/$/, '')}${path}`.replaceAll('&', '&amp;')
    return [
      plainText(`${lines.join('\n').slice(0, TEXT_CHARS_MAX).toWellFormed()}${more}\n${advice}`),
      { type: 'section', text: { type: 'mrkdwn', text: `<${link}|Open in the dashboard>`, verbatim: true } },
    ]
  })
  if (endedKinds.length > 0) blocks.push(plainText(`Resolved: ${endedKinds.join(', ')}`))
  const text = problems.length > 0 ? 'Holdfast has new findings' : 'Holdfast findings are resolved'
  return { text, blocks, unfurl_links: false }
}

async function post(url, message) {
  const response = await fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(message),
    // A redirect to a login page would otherwise look like a success.
    redirect: 'error',
    signal: AbortSignal.timeout(10_000),
  })
  const reply = await response.text()
  if (!response.ok) throw new Error(`the webhook responded with ${response.status}: ${reply.slice(0, 200)}`)
}
