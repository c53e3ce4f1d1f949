/**
 * The handler of `demo.poison`. It exits its thread to simulate a crash. The process and its other jobs keep running.
 */
export default function poison(): never {
  process.exit(13)
}
