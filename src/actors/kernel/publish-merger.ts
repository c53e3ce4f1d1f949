/**
 * Merges the events that one process publishes to a stream into batches. Only one call is in flight at a time, so
 * events are stored in the order in which they were published.
 */
import type { NewEvent, Reply, Request } from '../../backends/protocol/index.ts'
import { Merger, type MergerOptions } from './merger.ts'

export type Publish = Request<'stream.publish'>
export type Published = Reply<'stream.publish'>

interface PublishMergerOptions
  extends Required<Pick<MergerOptions<Publish, Published>, 'sizeMax' | 'waitingMax' | 'call' | 'defer' | 'timeout'>> {
  readonly weigh: (events: readonly NewEvent[]) => number
}

export const publishMerger = ({ weigh, ...options }: PublishMergerOptions): Merger<Publish, Published> =>
  new Merger({
    ...options,
    inFlightMax: 1,
    size: ({ events }) => weigh(events),
    join: (requests) => ({ ...(requests[0] as Publish), events: requests.flatMap(({ events }) => events) }),
    split: splitPublished,
  })

function splitPublished({ offsets }: Published, requests: readonly Publish[]): readonly Published[] {
  let from = 0
  return requests.map(({ events }) => {
    from += events.length
    return { offsets: offsets?.slice(from - events.length, from) ?? null }
  })
}
