/** A saga whose hook undoes its booking, for tests of replays. */
import { defineJob, type Holdfast, handle, type JobId, PermanentError } from 'holdfast'

const undo = defineJob('undo-trip', { queue: 'undo' })
const trip = defineJob('book-trip', { queue: 'trips', onDead: undo, onCancelled: undo })

const handlers = [
  handle(trip, async (_input, ctx) => {
    await ctx.step('flight', () => 'LH 400')
    await ctx.step('hotel', () => 'room 7')
    throw new PermanentError('the card was declined')
  }),
  handle(undo, () => {}),
]

/** Runs the saga until it is dead-lettered and its hook has completed. */
export async function runFailedTrip(hf: Holdfast): Promise<JobId> {
  const { id } = await hf.enqueue(trip, null)
  await hf.runUntilEmpty({ handlers })
  return id
}
