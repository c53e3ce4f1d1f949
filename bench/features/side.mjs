// The measured process of one build on one store. Its parent calls the commands at the end of this file.
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { serveCommands } from '../command-process.mjs'
import { treeCpuMicroseconds } from '../process-cpu.mjs'
import { plain, SCENES } from './scenes.mjs'
import { openStage } from './stage.mjs'

process.env.HOLDFAST_LOG = 'silent'
const { checkout, url } = JSON.parse(process.argv[2])
const load = (path) => import(pathToFileURL(join(checkout, 'dist/src', path)))
const [holdfast, machines] = await Promise.all([load('index.js'), load('integrations/xstate/index.js')])
let stage
let prepared

serveCommands({
  /** Without an index, prepares plain jobs. */
  async prepare({ index, count, namespace }) {
    stage = await openStage({ checkout, holdfast, machines, load, url, namespace })
    prepared = await (SCENES[index]?.[2] ?? plain)(stage, count)
  },
  async run() {
    const before = treeCpuMicroseconds()
    await prepared.run()
    return { cpu: treeCpuMicroseconds() - before }
  },
  async finish() {
    for (const [state, expected] of Object.entries(prepared.counts ?? {})) {
      const count = (await stage.hf.stats('default')).counts[state]
      if (count !== expected) throw new Error(`${count} jobs are ${state}, not ${expected}`)
    }
    await stage.hf.close()
  },
})
