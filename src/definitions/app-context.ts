/** The type of the value that an application passes to all of its handlers. */

/**
 * Add your own fields to this interface with TypeScript declaration merging to set the type of `ctx.context` in all
 * handlers.
 */
// biome-ignore lint/suspicious/noEmptyInterface: users extend it by declaration merging
export interface AppContext {}
