/** This file tests the repository, so it does not run against later builds. */
import { expect, test } from 'vitest'
import { IS_LATER_BUILD } from '../support/known-schema.ts'

test('assertions about the SQL schema are exact for the version in package.json', () => {
  expect(IS_LATER_BUILD, 'Update OWN_VERSION in test/support/known-schema.ts').toBe(false)
})
