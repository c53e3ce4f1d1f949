// A worker that is killed while it runs a job.
//   node crash.mjs URL NAMESPACE
import { connect, defineJob, handle } from 'holdfast'

const [url, namespace] = process.argv.slice(2)
const hf = await connect(url, { namespace })
await hf.worker({ handlers: [handle(defineJob('double'), () => process.kill(process.pid, 'SIGKILL'))], lease: '1s' })
