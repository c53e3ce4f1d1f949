/** The options with which `holdfast/ai` marks its steps. Handler threads load this file. */

/** The step options of a call whose user message this run has no answer to. A symbol would not leave a thread. */
export const NEW_PROMPT: object = { '~newPrompt': true }

export const isNewPrompt = (options: unknown): boolean => Object(options)['~newPrompt'] === true

/** The options of the step that stores a caught error. Later calls wait for it, because they depend on that error. */
export const CAUGHT_ERROR: object = { '~caughtError': true }

export const isCaughtError = (options: unknown): boolean => Object(options)['~caughtError'] === true

/**
 * With these options, `ctx.step` discards the result of a finished step, so that the next run calls the model again. It
 * stores a checkpoint that reopens the step.
 */
export const DISCARD_ANSWER: object = { '~discardAnswer': true }

export const discardsAnswer = (options: unknown): boolean => Object(options)['~discardAnswer'] === true

/** The options of an agent's other steps. The SDK retries and catches their errors, so `stepRetry` must not apply. */
export const AGENT_STEP: object = { '~agent': true }

export const isAgentStep = (options: unknown): boolean =>
  Object(options)['~agent'] === true || isNewPrompt(options) || isCaughtError(options)
