// Runs the jobs of type `emits`.
import run from '../handlers/emits.mjs'
import { connect, holdfast, say } from './store.mjs'

const hf = await connect()
await hf.worker({ handlers: [holdfast.handle(holdfast.defineJob('emits'), run)], poll: 20 })
say('ready')
