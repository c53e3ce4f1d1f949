// Lists the commands that an ACL user needs, by scanning the Lua scripts and the source of the Redis backend.
import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

const source = fileURLToPath(new URL('../src/', import.meta.url))
const textsOf = (folder, ending) =>
  readdirSync(source + folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith(ending))
    .map((name) => readFileSync(`${source}${folder}/${name}`, 'utf8'))

const IN_SCRIPTS = /\b(?:redis\.call|bulk\.write|bulk\.read|check_each)\('([A-Z]+)'/g
const IN_STORE =
  /\b(?:send|command|execute)\((?:[a-z]\w*, )?(?:\w+ \? )?'([A-Z]+|subscribe)'(?: : '([A-Z]+)')?(?:(?:, key)?, \[\s*'([A-Z]+)')?/g
/** Commands of which only specific subcommands are sent. */
const CONTAINERS = ['CONFIG', 'CLUSTER', 'MEMORY']
/** AUTH and HELLO need no permission, CONFIG GET is optional, and only Sentinels get SENTINEL. */
const NOT_NEEDED = ['auth', 'hello', 'config|get', 'sentinel']

/** Commands that only some server setups or operator tasks need. Any other command belongs in the base rules. */
export const CONDITIONAL = {
  asking: 'a Cluster',
  'cluster|nodes': 'a Cluster',
  'cluster|shards': 'a Cluster',
  'cluster|slots': 'a Cluster',
  hstrlen: 'faster archiving, faster claims of large jobs, `archiveLargeJobs=false`, and memory per queue',
  'memory|usage': 'the memory of each queue in `holdfast doctor` and the dashboard',
  persist: '`holdfast reencrypt`',
  select: 'a database other than 0',
  wait: '`waitReplicas`',
}

/** Returns the sorted command names in ACL syntax, such as `config|get`. */
export function redisCommands() {
  const found = new Set()
  for (const text of textsOf('lua', '.lua'))
    for (const [, name] of text.matchAll(IN_SCRIPTS)) found.add(name.toLowerCase())
  for (const text of textsOf('backends/redis', '.ts')) {
    for (const [, first, second, kind] of text.matchAll(IN_STORE)) {
      found.add((CONTAINERS.includes(first) && kind ? `${first}|${kind}` : first).toLowerCase())
      if (second) found.add(second.toLowerCase())
    }
  }
  return [...found].filter((name) => !NOT_NEEDED.includes(name)).sort()
}

/**
 * Returns the ACL rules of a user for one namespace.
 * @param {string} namespace
 * @param {readonly string[]} commands
 */
export function aclRules(namespace, commands = redisCommands()) {
  return [
    `~hf:{${namespace}:*`,
    `~hf:{${namespace}}:*`,
    `&hf:{${namespace}}:*`,
    '-@all',
    ...commands.map((name) => `+${name}`),
  ].join(' ')
}
