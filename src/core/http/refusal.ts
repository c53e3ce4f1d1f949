/** The reason why an HTTP request is not accepted. The sender sees the message. */
export class Refusal extends Error {
  readonly status: number
  /** The limit that the request exceeds, if any. */
  readonly limit: number | undefined

  constructor(status: number, message: string, limit?: number) {
    super(message)
    this.status = status
    this.limit = limit
  }
}
