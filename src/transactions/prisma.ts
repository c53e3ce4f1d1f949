/** The adapter for the client that Prisma passes to an interactive transaction callback. */
import type { Dialect } from '../backends/transactional.ts'
import { type CallerTransaction, memberOf, methodOf, refuse, rowsOf } from './caller-transaction.ts'

const DIALECTS: Readonly<Record<string, Dialect>> = { postgresql: 'postgres', postgres: 'postgres', sqlite: 'sqlite' }

/** Prisma's "Transaction API error" code: the transaction was committed, was rolled back or timed out. */
const FINISHED_CODE = 'P2028'

/** Prisma's messages start with a code excerpt and end with the reason. */
const lastLine = (error: unknown): string => String(memberOf(error, 'message')).trim().split('\n').at(-1) ?? ''

/** A client without an adapter uses Prisma's own engine. */
function hasOfficialDriver(client: unknown): boolean {
  const adapter = memberOf(memberOf(client, '_engineConfig'), 'adapter')
  return adapter === undefined || String(memberOf(adapter, 'adapterName')).startsWith('@prisma/')
}

export function adaptPrisma(value: unknown): CallerTransaction | null {
  const queryRaw = methodOf(value, '$queryRawUnsafe')
  if (queryRaw === null) return null
  if (methodOf(value, '$connect') !== null) {
    throw refuse('got a PrismaClient, not a transaction; pass the argument of the prisma.$transaction callback')
  }
  const provider = String(memberOf(value, '_activeProvider'))
  const dialect = Object.hasOwn(DIALECTS, provider) ? DIALECTS[provider] : undefined
  if (dialect === undefined) throw refuse(`unsupported Prisma provider ${provider}; use postgresql or sqlite`)
  return {
    dialect,
    isSynchronous: false,
    requireOpen: () => {},
    probe: () => null,
    mayCloseConnection: () => hasOfficialDriver(value),
    execute: async (text, values) => {
      try {
        return rowsOf(await queryRaw(text, ...values))
      } catch (cause) {
        if (memberOf(cause, 'code') === FINISHED_CODE)
          throw refuse(`the transaction has already ended: ${lastLine(cause)}`)
        throw cause
      }
    },
  }
}
