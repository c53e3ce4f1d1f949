// An application that has its own uses for the file of its SQLite store. Arguments: a scene, the file, and the driver of
// its own connections: `same`, `node:sqlite`, or the path of a second copy of better-sqlite3's addon.
import { once } from 'node:events'
import { cpSync, existsSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { setImmediate } from 'node:timers/promises'
import Database from 'better-sqlite3'
import { importBuilt } from './built.mjs'

const { connect, defineJob, handle } = await importBuilt('index')
const [scene, path, driver] = process.argv.slice(2)
const { DatabaseSync } = driver === 'node:sqlite' ? await import('node:sqlite') : {}
const confirm = defineJob('confirm')
const say = (word, value) => console.log(`${word} ${JSON.stringify(value)}`)
const go = () => once(createInterface({ input: process.stdin }), 'line')

function openOwn() {
  const db = DatabaseSync
    ? new DatabaseSync(path)
    : new Database(path, driver === 'same' ? {} : { nativeBinding: driver })
  db.exec('PRAGMA busy_timeout = 20000; CREATE TABLE IF NOT EXISTS orders (id INTEGER PRIMARY KEY)')
  return db
}

function transact(db, work) {
  db.exec('BEGIN IMMEDIATE')
  try {
    const result = work(db)
    db.exec('COMMIT')
    return result
  } catch (error) {
    db.exec('ROLLBACK')
    throw error
  }
}

async function transactAsync(db, work) {
  const execute = async (text, values) => db.prepare(text).all(...values)
  db.exec('BEGIN IMMEDIATE')
  try {
    await work({ dialect: 'sqlite', execute })
    db.exec('COMMIT')
  } catch (error) {
    db.exec('ROLLBACK')
    throw error
  }
}

async function enqueueAfterUse(hf, use) {
  use()
  say('used', null)
  await go()
  say('accepted', (await hf.enqueue(confirm, 1)).id)
}

const scenes = {
  async orders(hf) {
    const db = openOwn()
    await hf.worker({ handlers: [handle(confirm, () => 'sent')] })
    const jobs = []
    for (let order = 1; order <= 200; order += 1) {
      const job = transact(db, () => {
        db.prepare('INSERT INTO orders VALUES (?)').run(order)
        return hf.enqueueTx(db, confirm, order)
      })
      jobs.push(await job)
      await setImmediate()
    }
    await Promise.all(jobs.map((job) => job.result()))
    say('done', null)
  },
  close: (hf) => enqueueAfterUse(hf, () => openOwn().close()),
  copy: (hf) => enqueueAfterUse(hf, () => ['', '-wal', '-shm'].map((end) => cpSync(path + end, `${path}.copy${end}`))),
  async enqueue(hf) {
    say('accepted', (await hf.enqueue(confirm, 1)).id)
  },
  async exit(hf) {
    await scenes.enqueue(hf)
    process.exit()
  },
  async health(hf) {
    say('openedBy', (await hf.health()).store.details.openedBy)
  },
  async blocked(hf) {
    const block = () => {
      say('blocked', null)
      while (!existsSync(`${path}.release`)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10)
    }
    await hf.worker({ handlers: [handle(confirm, block)], lease: 3_000 })
    const job = await hf.enqueue(confirm, 1)
    await job.result()
    say('attempts', (await hf.get(job.id)).attempts)
  },
  /** Tries every call that takes the application's connection. */
  async handles(hf) {
    const db = openOwn()
    await hf.stream('orders').publish('placed', 0)
    let calledSteps = 0
    const step = async (name, transaction) => {
      const book = defineJob(name)
      const handler = handle(book, (_, ctx) => ctx.transaction('insert', () => ++calledSteps))
      await hf.worker({ handlers: [handler], transaction: (work) => transaction(db, work) })
      await (await hf.enqueue(book, null)).result()
    }
    const calls = {
      enqueueTx: async () => transact(db, () => hf.enqueueTx(db, confirm, 1)),
      publishTx: async () => transact(db, () => hf.publishTx(db, 'orders', 'placed', 1)),
      step: () => step('sync', transact),
      asyncStep: () => step('async', transactAsync),
    }
    const outcomes = {}
    for (const [name, call] of Object.entries(calls))
      outcomes[name] = await call().then(
        () => 'done',
        ({ message }) => message,
      )
    await scenes.health(hf)
    say('outcomes', { ...outcomes, calledSteps })
  },
}

await connect(`sqlite:${path}`).then(scenes[scene], ({ code, message, details }) =>
  say('failed', { code, message, details }),
)
