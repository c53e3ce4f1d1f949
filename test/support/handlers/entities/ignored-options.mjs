// An entity whose handler has options that a handler module cannot apply.
import { defineEntity, handleEntity } from 'holdfast'

export const counter = defineEntity('counter', { initial: () => 0 })

export default handleEntity(counter, { add: () => {} }, { concurrency: 1 })
