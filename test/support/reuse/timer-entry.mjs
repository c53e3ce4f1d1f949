// Reports the timers of earlier runs, and then exits while a timer is pending, as a lease thread can.
import { parentPort } from 'node:worker_threads'
import { importBuilt } from '../children/built.mjs'

const { systemTimers } = await importBuilt('core/clock')
parentPort.postMessage({ timers: process.getActiveResourcesInfo().filter((kind) => kind === 'Timeout').length })
systemTimers.set(() => {}, 3_600_000)
process.exit()
