// The entity of the dashboard tests, for a worker that runs it in a thread.
import { defineEntity, handleEntity } from 'holdfast'

const cart = defineEntity('cart', { queue: 'shop', version: 2, initial: () => [] })

export default handleEntity(cart, { add: (item, ctx) => ctx.state.push(item) })
