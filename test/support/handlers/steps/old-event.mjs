/** Waits for an event with a schema that knows only one of its values. */
import { defineEvent } from 'holdfast'
import { z } from 'zod'

const shipped = defineEvent('shipped', { value: z.enum(['post']) })

export default (key, ctx) => ctx.waitForEvent(shipped, key, { timeout: '1d' }).catch(() => 'caught')
