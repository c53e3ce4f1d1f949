/** Checks that a move accounts for every kind of Redis key. */
import { expect, test } from 'vitest'
import { KEY_FATES } from '#dist/src/backends/redis/move/key-fates.js'
import { Key } from '#dist/src/lua/key-map/keys.js'

test('every kind of key is moved or listed otherwise', () => {
  expect(Object.values(KEY_FATES).flat().sort()).toEqual(Object.keys(Key).sort())
})
