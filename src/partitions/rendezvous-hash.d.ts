/** Type declarations for `rendezvous-hash`, which ships without any. */
declare module 'rendezvous-hash' {
  const select: <T>(key: string, shards: Readonly<Record<string, T>>) => T | undefined
  export default select
}
