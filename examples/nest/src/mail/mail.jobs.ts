import { defineJob } from 'holdfast'

export interface Welcome {
  to: string
}

export const sendWelcome = defineJob<Welcome, { messageId: string }>('send-welcome', { queue: 'mail' })
