// Runs the blob workload on the parent's clock, and kills itself in the middle of a transfer.
import { runUntilCrash } from '../blob-workload.mjs'
import { args, holdfast, say } from './store.mjs'

const [, , url, namespace] = process.argv
const { offsetMs, ...settings } = JSON.parse(args[0])
const realNow = Date.now
Date.now = () => realNow() + offsetMs

await runUntilCrash({
  ...settings,
  connect: (options) => holdfast.connect(url, { namespace, ...options }),
  onAccepted: say,
  crash: () => process.kill(process.pid, 'SIGKILL'),
})
