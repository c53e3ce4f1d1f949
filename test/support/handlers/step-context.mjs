// Reports the tenant that each kind of step sees. The input is the path of the store's SQLite file.
import { AsyncLocalStorage } from 'node:async_hooks'
import Database from 'better-sqlite3'
import { retry } from 'holdfast'

const tenants = new AsyncLocalStorage()
const tenant = () => tenants.getStore() ?? null
let path
let opener

export const middleware = [{ run: (job, next) => (job.metadata ? tenants.run(job.metadata.tenant, next) : next()) }]

export function transaction(work) {
  opener = tenant()
  const db = new Database(path)
  try {
    return db.transaction(work).immediate(db)
  } finally {
    db.close()
  }
}

function failOnce({ attempt }) {
  if (attempt === 1) throw new Error('the first try fails')
  return tenant()
}

export default async (file, ctx) => {
  path = file
  return {
    step: await ctx.step('step', tenant),
    retried: await ctx.step('retried', failOnce, { retry: retry.immediate(2) }),
    parallel: await Promise.all(['x', 'y'].map((name) => tenants.run(name, () => ctx.step(name, tenant)))),
    transaction: await ctx.transaction('transaction', () => [opener, tenant()]),
    // This value must not reach the next job.
    entered: await ctx.step('enter', () => tenants.enterWith('entered') ?? tenant()),
  }
}
