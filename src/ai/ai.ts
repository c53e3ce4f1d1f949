/** The `holdfast/ai` entry point: durable agents with versions 6 and 7 of the AI SDK, which it never imports. */
export { type ApprovalAnswer, answerApproval } from './approval.ts'
export { type ChatResponseOptions, chatResponse } from './chat-response.ts'
export { type DurableModelOptions, durableModel } from './durable-model.ts'
export { type DurableToolOptions, durableTools, toolCallKey } from './durable-tools.ts'
