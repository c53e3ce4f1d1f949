/** A careless handler. It logs and throws the real errors of calls that have credentials in their URLs and headers. */
import { execFileSync } from 'node:child_process'
import axios from 'axios'
import { retry } from 'holdfast'
import pg from 'pg'

/** Each credential names its place, so that a failed test says which one has leaked. */
const credential = (place) => `CREDENTIAL-${place}`

function callsTo({ httpPort, postgresPort }) {
  const api = `127.0.0.1:${httpPort}`
  const headers = { authorization: `Bearer ${credential('bearer')}`, 'x-api-key': credential('key') }
  const database = `postgres://app:${credential('database')}@127.0.0.1:${postgresPort}/shop?sslmode=disable`
  const auth = { username: 'app', password: credential('basic') }
  return {
    axiosResponse: () => axios.get(`http://${api}/?token=${credential('query')}`, { proxy: false, headers }),
    axiosSocket: () => axios.get(`http://${api}/reset`, { proxy: false, headers, auth }),
    fetchUrl: () => fetch(`http://app:${credential('fetch')}@${api}/`),
    fetchResponse: async () => {
      throw new Error('the API has failed', { cause: await fetch(`http://${api}/`, { headers }) })
    },
    invalidUrl: () => new URL(`postgres://app:${credential('un/encoded')}@db/shop`),
    pg: async () => {
      const pool = new pg.Pool({ connectionString: database })
      await pool.query('select 1').catch((error) => Promise.reject(Object.assign(error, { pool })))
    },
    program: () =>
      execFileSync('false', [database, '-H', `Authorization: ${headers.authorization}`], { stdio: 'ignore' }),
  }
}

export default async function leaky(input, ctx) {
  await ctx.progress('REMARK-progress')
  await ctx.emit('PRIVATE-live-output')
  await ctx.step('read', () => 'PRIVATE-step')
  ctx.log.info({ note: 'REMARK-field', code: 'REMARKCODE' }, 'REMARK-message')
  if (input.ports === undefined) return 'PRIVATE-output'
  ctx.log.info('connecting to postgres://%s:%s@%s', 'app', credential('template'), 'db')
  ctx.log.info({ authorization: `Bearer ${credential('field')}`, url: `redis://:${credential('url')}@cache` })
  const errors = []
  for (const [name, call] of Object.entries(callsTo(input.ports))) {
    const attempt = async () => {
      try {
        await call()
      } catch (err) {
        errors.push(err)
        ctx.log.error({ err }, name)
        ctx.log.error(err)
        ctx.log.child({ err }).warn('%o', err)
        if (err.config) ctx.log.warn({ sent: err.config, raw: err.request, reply: err.response, json: err.toJSON() })
        throw err
      }
    }
    await ctx.step(name, attempt, { retry: retry.none() }).catch(() => null)
  }
  throw new AggregateError(errors.reverse(), 'REMARK-error', { cause: errors.at(-1) })
}
