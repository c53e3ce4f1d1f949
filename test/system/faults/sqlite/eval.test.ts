/** Tests a program passed with `node -e`, whose Node options are not valid for a worker thread. */
import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { temporaryFolder } from '../../../support/cli.ts'

const cwd = temporaryFolder()

test('node --input-type=module -e opens a store', () => {
  const script = `
    import { connect } from '${import.meta.resolve('#dist/src/index.js')}'
    const hf = await connect('sqlite:./jobs.db')
    console.log((await hf.enqueue('greet', 1)).id)
    await hf.close()`
  expect(execFileSync(process.execPath, ['--input-type=module', '-e', script], { cwd, encoding: 'utf8' })).toMatch(
    /^default\//,
  )
})
