// A typical service with handlers for the given types, some in threads. It uses default settings except for the lease,
// and records every run in a ledger, like crew.mjs.
import { openSync, writeSync } from 'node:fs'
import { args, connect, holdfast, receivedLine, say } from './store.mjs'

const { defineJob, handle, inThread } = holdfast
const [ledger, options] = args
const { types = [], threadTypes = [], module, ...workerOptions } = JSON.parse(options)
const file = openSync(ledger, 'a')

const hf = await connect()
const handlers = [
  ...types.map((type) =>
    handle(defineJob(type), (_, { jobId, attempt, leaseEpoch }) => {
      writeSync(file, `start ${jobId} ${attempt} ${leaseEpoch} ${process.pid}\n`)
      writeSync(file, `end ${jobId} ${attempt} ${leaseEpoch} ${process.pid}\n`)
      return leaseEpoch
    }),
  ),
  ...threadTypes.map((type) => inThread(defineJob(type), new URL(module))),
]
await hf.worker({ handlers, ...workerOptions })
say('ready')
await receivedLine('stop')
await hf.close({ deadline: '10s' })
say('stopped')
process.exit()
