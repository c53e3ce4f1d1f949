/** The hooks and the codec that workers have recorded for their job types (see `type-messages.ts`). */
import { OWNER_RETENTION_MS, type StoredType, type TypeRecord } from '../../protocol/index.ts'

export class TypeRecords {
  readonly #records = new Map<string, StoredType>()

  record(types: readonly TypeRecord[], now: number): void {
    for (const [key, { expiresAt }] of this.#records) if (expiresAt <= now) this.#records.delete(key)
    for (const { queue, type, facts } of types) {
      const key = `${queue}/${type}`
      if (facts === null) this.#records.delete(key)
      else this.#records.set(key, { queue, type, facts, expiresAt: now + OWNER_RETENTION_MS })
    }
  }

  list(now: number): readonly StoredType[] {
    return [...this.#records.values()].filter(({ expiresAt }) => expiresAt > now)
  }
}
