/** What an application sees of a store during a move. */
import { type ConnectOptions, connect, type Holdfast, isHoldfastError } from 'holdfast'
import { silent } from '../../support/silent.ts'

export async function withClient<T>(url: string, work: (hf: Holdfast) => Promise<T>, options?: ConnectOptions) {
  const hf = await connect(url, { logger: silent, ...options })
  return work(hf).finally(() => hf.close())
}

/** Returns the id of a new job, or null if the store is closed. */
export const offerJob = (hf: Holdfast, queue = 'default'): Promise<string | null> =>
  hf.enqueue('plain', null, { queue }).then(
    ({ id }) => id,
    (error: unknown) => (isHoldfastError(error) && error.code === 'STORE_MOVED' ? null : Promise.reject(error)),
  )
