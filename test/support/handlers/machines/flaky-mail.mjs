// A machine whose second entry action fails in the first two attempts. Each action logs its name.
import { retry } from 'holdfast'
import { defineMachine, handleMachine, jobContext } from 'holdfast/xstate'
import { createMachine } from 'xstate'

const notify =
  (name, failures) =>
  async ({ self }) => {
    jobContext(self).log.info(name)
    if (jobContext(self).attempt <= failures) throw new Error(`${name} is down`)
  }

const machine = createMachine({ entry: [notify('text', 0), notify('mail', 2), notify('push', 1)] })

export const flakyMail = defineMachine('flaky-mail', machine, { retry: retry.fixed(3, 0) })
export default handleMachine(flakyMail)
