/** The only failure after which the test commands rerun a file. No code of Holdfast has used the program by then. */
export class StartupError extends Error {
  override readonly name = 'StartupError'

  constructor(program: string, cause: unknown) {
    super(`${program} did not start: ${cause instanceof Error ? cause.message : String(cause)}`, { cause })
  }
}
