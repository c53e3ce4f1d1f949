// Enqueues a job whose definition has a failure hook, and returns its id.
import { defineJob } from 'holdfast'

const refund = defineJob('refund', { queue: 'hooks', retry: () => ({}) })
const charge = defineJob('charge', { onDead: refund })

export default async (input, ctx) => (await ctx.enqueue(charge, input)).id
