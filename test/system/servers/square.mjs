// The handler that the suite runs in a thread and in a child process.
import { threadId } from 'node:worker_threads'

export default async (n, ctx) => ({ square: await ctx.step('square', () => n * n), pid: process.pid, threadId })
