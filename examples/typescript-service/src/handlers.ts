import { handle, type JobContext } from 'holdfast'
import { sendWelcome } from './jobs.js'

export interface Services {
  sendMail(
    mail: { to: string; text: string; idempotencyKey: string },
    signal: AbortSignal,
  ): Promise<string>
}

export const handlers = [
  handle(sendWelcome, async ({ to, name }, ctx: JobContext<Services>) => {
    const mail = { to, text: `Welcome, ${name}!`, idempotencyKey: ctx.jobId }
    return { messageId: await ctx.context.sendMail(mail, ctx.signal) }
  }),
]
