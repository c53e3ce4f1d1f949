// Shared by both databases: the confirmation job and the error for a declined order.
import { defineJob } from 'holdfast'

/** Input: `{ customer, order, item, count }`. */
export const confirmation = defineJob('order.confirmation', { queue: 'mail' })

export class OutOfStock extends Error {}
