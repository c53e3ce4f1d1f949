/**
 * Protocol messages that read and replace stored values wherever they are, without interpreting them. Schedules are not
 * included, because `schedule.change` must give them a new revision. `client/codec/stored-values.ts` covers both.
 */
import type { Payload } from '../../core/job.ts'

export interface StoredField {
  /** Where the field is stored. Only the backend interprets it, and several fields can share a location. */
  readonly location: string
  /** A binary value, or a text that can embed such values, such as an error. Plain JSON values are not returned. */
  readonly data: Payload
}

/**
 * Redis replaces stream events by copying their partition. The swaps of such a partition are sent one at a time, in the
 * order of the scan. They take effect at a final swap with an empty location, unless another series has started.
 */
export interface SwapSeries {
  readonly partition: string
  readonly token: string
  readonly isFirst: boolean
}

export interface ValueProtocol {
  /**
   * Reads the fields of about `limit` records. A scan starts and ends with a null cursor, and a page may be empty. It
   * returns every value that exists throughout the scan at least once, even if the store moves the value meanwhile.
   */
  'value.scan': {
    request: { readonly cursor: string | null; readonly limit: number }
    reply: {
      readonly fields: readonly StoredField[]
      readonly cursor: string | null
      /** Set if the fields must be replaced in a `SwapSeries`. Never set on the last page. */
      readonly partition?: string
    }
  }
  /** Replaces a field if it still equals `from`. Nothing else changes, including the record's times. */
  'value.swap': {
    request: { readonly location: string; readonly from: Payload; readonly to: Payload; readonly series?: SwapSeries }
    /** `more` means that a swap of a series is incomplete, and must be sent again without `isFirst`. */
    reply: { readonly isSwapped: boolean; readonly more?: boolean }
  }
}
