/** Throws `Snooze` or `RateLimited` for one hour, from the handler or from a step. */
import { RateLimited, retry, Snooze } from 'holdfast'

export default function ({ error, inStep }, ctx) {
  const wait = () => {
    throw error === 'Snooze' ? new Snooze('1h') : new RateLimited('3600')
  }
  return inStep ? ctx.step('call', wait, { retry: retry.none() }) : wait()
}
