/** An operator who follows only Holdfast's messages ends with each order paid once and shipped, or with neither. */
// Guarantees: F22
import { expect, test } from 'vitest'
import { seeds } from '../../support/seeds.ts'
import { ShopRun } from '../../support/shop/run.ts'
import { virtualEnvironment } from './applications/environment.ts'

test.each(seeds(50))('recovers the orders of seed %i in virtual time', async (seed) => {
  const environment = virtualEnvironment(seed)
  expect((await environment.drive(new ShopRun(environment, seed).play())).join('\n')).toBe('')
})
