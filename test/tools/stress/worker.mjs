// One worker process of a stress case.
import { recordingHandlers } from './handlers.mjs'
import { progressHandlers, SLOTS } from './progress-workload.mjs'
import { CONNECT_OPTIONS } from './workload.mjs'

process.on('disconnect', () => process.exit())
const { entry, url, folder, jobs, leaseMs, checksProgress, awaitsMaintenance } = JSON.parse(process.argv[2])
const holdfast = await import(entry)
const { handlers, onCompleted } = recordingHandlers(holdfast, { folder, jobs, awaitsMaintenance })
const hf = await holdfast.connect(url, { ...CONNECT_OPTIONS, callDeadline: '2m' })
const worker = await hf.worker({ handlers, concurrency: 100, lease: leaseMs })
worker.on('completed', onCompleted)
if (checksProgress)
  await hf.worker({ handlers: progressHandlers(holdfast, folder), concurrency: SLOTS, lease: leaseMs })
process.send('ready')
