/**
 * Who may see and do what. Without `authorize` only this machine is answered: the name in the address has to be one of its own, which keeps pages
 * of others out that let their name point here, and whoever asks must neither come from elsewhere nor through a proxy.
 */
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import { ABILITIES, type Ability } from '../api.ts'
import type { Access } from './context.ts'
import type { DashboardPerson, DashboardSettings } from './options.ts'

/** null: nobody who is let in. Rejects when `authorize` does, or gives what it should not. */
export async function accessOf(
  request: Request,
  { authorize, showInputs }: DashboardSettings,
  address: string | null,
): Promise<Access | null> {
  if (authorize === null) return isOfThisMachine(request, address) ? toAccess('act', showInputs) : null
  const given: unknown = await authorize(request)
  if (given === null || given === undefined || given === false) return null
  return toAccess(given, showInputs)
}

function toAccess(given: unknown, showInputs: boolean | null): Access {
  const person = personOf(given)
  const { name = null, can = [], queues = null, inputs = can === 'all' || showInputs === true } = person
  return {
    name,
    can: new Set(can === 'all' ? ABILITIES : can),
    inputs: showInputs !== false && inputs,
    queues,
  }
}

const WANTED = "expected 'read', 'act', null or { name, can, queues, inputs }"

function personOf(given: unknown): DashboardPerson {
  if (given === 'read') return {}
  if (given === 'act') return { can: 'all' }
  if (typeof given !== 'object' || given === null) throw invalidArgument('authorize', WANTED)
  // Read by name: the object may be a class instance with getters, and a lost restriction would grant access.
  const {
    name,
    can,
    queues: named,
    lanes: queues = named,
    inputs,
  } = given as Readonly<Record<keyof DashboardPerson, unknown>>
  const isFit =
    isOr(name, (value) => typeof value === 'string') &&
    isOr(can, (value) => value === 'all' || (Array.isArray(value) && value.every(isAbility))) &&
    isOr(queues, (value) => Array.isArray(value) && value.every((queue) => typeof queue === 'string')) &&
    isOr(inputs, (value) => typeof value === 'boolean')
  if (!isFit) throw invalidArgument('authorize', `${WANTED}; can is 'all' or some of ${ABILITIES.join(', ')}`)
  return { name, can, queues, inputs } as DashboardPerson
}

const isOr = (value: unknown, isFit: (value: unknown) => boolean): boolean => value === undefined || isFit(value)
const isAbility = (value: unknown): value is Ability => ABILITIES.some((ability) => ability === value)

const LOOPBACK_NAME = /^(?:localhost|[\w-]+\.localhost|127(?:\.\d{1,3}){3}|\[::1\])$/i
const LOOPBACK_ADDRESS = /^(?:::ffff:)?127(?:\.\d{1,3}){3}$|^::1$/i
const OF_PROXIES = ['forwarded', 'via', 'x-forwarded-for', 'x-forwarded-host', 'x-forwarded-prefix', 'x-real-ip']

function isOfThisMachine({ url, headers }: Request, address: string | null): boolean {
  const host = headers.get('host')
  const names = [new URL(url).hostname, ...(host === null ? [] : [hostnameOf(host)])]
  if (!names.every((name) => LOOPBACK_NAME.test(name))) return false
  if (OF_PROXIES.some((name) => headers.has(name))) return false
  // Anybody can write `Host: localhost`: where nobody says who asks, that is enough only while an application is being made.
  return address === null ? process.env.NODE_ENV !== 'production' : LOOPBACK_ADDRESS.test(address)
}

const hostnameOf = (host: string): string => (URL.canParse(`http://${host}`) ? new URL(`http://${host}`).hostname : '')

/**
 * Throws FORBIDDEN for a write that a page of somebody else may have sent: browsers let none of them set this header, and say where a request
 * comes from. Scripts without a browser show a key instead.
 */
export function requireOwnPage({ url, headers }: Request, own: string | null): void {
  if (headers.get('x-holdfast') !== '1') throw foreign('the header x-holdfast: 1')
  const site = headers.get('sec-fetch-site')
  if (site === 'same-origin') return
  const origin = headers.get('origin')
  const host = headers.get('host') ?? new URL(url).host
  if (site === null && origin === null && /^bearer /i.test(headers.get('authorization') ?? '')) return
  const isOwn = origin !== null && URL.canParse(origin) && (origin === own || new URL(origin).host === host)
  if (site !== null || !isOwn)
    throw foreign("an Origin that is this server; where a proxy changes the Host header, say 'origin' in the options")
}

const foreign = (lacks: string): HoldfastError =>
  new HoldfastError('FORBIDDEN', `only the page of this dashboard may do this: the request lacks ${lacks}`)
