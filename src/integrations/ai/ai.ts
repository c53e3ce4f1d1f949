/** The `holdfast/ai` entry point: durable agents with versions 6 and 7 of the AI SDK. */
export { type ApprovalAnswer, answerApproval } from './approval.ts'
export { type ChatChange, type ChatHistory, type ChatSnapshot, chatHistory } from './chat/chat-history.ts'
export { type ChatDefinition, type ChatOptions, defineChat } from './chat/definition.ts'
export {
  type ChatContext,
  type ChatHandlerOptions,
  type ChatTurn,
  type FinishedChatTurn,
  handleChat,
} from './chat/handler.ts'
export { type ChatAccess, type ChatRouteOptions, chatRoute } from './chat/route.ts'
export type { ChatApprovalRequest } from './chat/server-approval.ts'
export { type ChatResponseOptions, chatResponse } from './chat-response.ts'
export { durableApproval } from './durable-approval.ts'
export { durableContext } from './durable-context.ts'
export { type DurableModelOptions, durableModel } from './durable-model.ts'
export { type DurableToolOptions, durableTools, toolCallKey } from './durable-tools.ts'
export { durableWriter } from './durable-writer.ts'
