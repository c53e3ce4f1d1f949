// A host gives a fleet its clock and its members. The benchmark uses real time and child processes.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'

function startMember(options, onRun, program = new URL('./member.mjs', import.meta.url)) {
  const child = fork(program, [JSON.stringify(options)], { execArgv: [] })
  const exited = once(child, 'exit')
  const replies = []
  child.on('message', ({ id, runs }) => {
    runs.forEach(onRun)
    replies[id]()
  })
  return {
    call: (command, argument) =>
      new Promise((resolve, reject) => {
        const fail = () => reject(new Error(`fleet: a ${options.side} process exited during '${command}'`))
        exited.then(fail)
        child.send({ id: replies.push(resolve) - 1, command, argument }, (error) => error && fail())
      }),
    stop() {
      child.kill('SIGKILL')
      return exited
    },
  }
}

export const REAL_HOST = { now: () => performance.timeOrigin + performance.now(), sleep, startMember }
