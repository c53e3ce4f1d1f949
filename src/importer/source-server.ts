/** Connects to the Redis server that BullMQ uses, and finds its queues. No message contains the URL's credentials. */
import type { Redis } from 'ioredis'
import { HoldfastError, invalidArgument } from '../core/errors.ts'
import { toFailure } from '../core/failure.ts'
import type { BullmqPackage } from './bullmq-package.ts'

const COMMAND_TIMEOUT_MS = 60_000
const META_SUFFIX = ':meta'
/** Holdfast's own queues also have a `meta` key, and they can be on the same server. */
const HOLDFAST_PREFIX = /^hf:\{/

export async function connectSource(from: string, { Redis }: BullmqPackage): Promise<Redis> {
  const url = URL.canParse(from) ? new URL(from) : null
  if (url === null || !/^rediss?:$/.test(url.protocol) || url.hostname === '' || !/^\/?\d*$/.test(url.pathname))
    throw invalidArgument('--from', 'expected a URL such as redis://host:6379/0. Percent-encode the password')
  // The connection is never restored, because a resent removal would look like a job that a worker took.
  const options = {
    lazyConnect: true,
    retryStrategy: () => null,
    maxRetriesPerRequest: null,
    commandTimeout: COMMAND_TIMEOUT_MS,
    protocol: 2 as const,
  }
  const redis = new Redis(from, options)
  let firstError: unknown
  redis.on('error', (error) => {
    firstError ??= error
  })
  await redis.connect().catch((error: unknown) => {
    firstError ??= error
  })
  // ioredis reports a failed SELECT only as an event, and then uses database 0.
  if (firstError !== undefined) {
    redis.disconnect()
    const { message } = toFailure(firstError)
    throw new HoldfastError('STORE_UNAVAILABLE', `cannot connect to BullMQ's Redis at ${url.host}: ${message}`)
  }
  if (/^cluster_enabled:1/m.test(await redis.info())) {
    redis.disconnect()
    throw invalidArgument('--from', `${url.host} is a Redis Cluster node, and the importer cannot read from a cluster`)
  }
  return redis
}

/** Returns the names of the queues to import. Throws if there are none, or if a requested queue does not exist. */
export async function findQueues(
  redis: Redis,
  prefix: string,
  requested: readonly string[] | undefined,
): Promise<readonly string[]> {
  const namesByPrefix = await scanQueues(redis)
  const names = [...(namesByPrefix.get(prefix) ?? [])].sort()
  if (names.length === 0) {
    const prefixes = [...namesByPrefix.keys()].filter((each) => !HOLDFAST_PREFIX.test(each))
    const others = prefixes.slice(0, 10).join(', ')
    const fix = others === '' ? 'Check the database number in --from' : `Other prefixes on this server: ${others}`
    throw invalidArgument('--prefix', `found no BullMQ queue with the prefix '${prefix}'. ${fix}`)
  }
  const missing = requested?.find((name) => !names.includes(name))
  if (missing !== undefined)
    throw invalidArgument('--queue', `BullMQ has no queue '${missing}'. Its queues are: ${names.join(', ')}`)
  return requested === undefined ? names : [...new Set(requested)]
}

/** Every queue has a hash `PREFIX:NAME:meta`. A prefix can contain colons, but a name cannot. */
async function scanQueues(redis: Redis): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  const namesByPrefix = new Map<string, Set<string>>()
  let cursor = '0'
  do {
    const [next, keys] = await redis.scan(cursor, 'MATCH', `*:*${META_SUFFIX}`, 'COUNT', 5_000)
    cursor = next
    for (const key of keys) {
      const qualifiedName = key.slice(0, -META_SUFFIX.length)
      const colon = qualifiedName.lastIndexOf(':')
      const prefix = qualifiedName.slice(0, colon)
      namesByPrefix.set(prefix, (namesByPrefix.get(prefix) ?? new Set<string>()).add(qualifiedName.slice(colon + 1)))
    }
  } while (cursor !== '0')
  return namesByPrefix
}
