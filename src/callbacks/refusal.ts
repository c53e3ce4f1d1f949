/** The reason why a request to a callback URL is not accepted. The sender sees the message. */
export class Refusal extends Error {
  readonly status: number

  constructor(status: number, message: string) {
    super(message)
    this.status = status
  }
}
