/** Tests the label under which a move records a store. */
import { expect, test } from 'vitest'
import { labelOf } from '#dist/src/cli/move/mark.js'

test.each(['postgres://me:secret@db/app', 'postgres://db/app?application_name=secret', 'redis://:a@secret@db:1/2'])(
  'stores no password or parameter of %s',
  (url) => expect(labelOf(url)).not.toContain('secret'),
)
