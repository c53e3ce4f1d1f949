/** Tests the live output and the progress of a job that resumes after a deployment. */
import { describe, expect, it } from 'vitest'
import { deploy } from '../../support/deployments.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

// Guarantees: O14, O16.

export function resumeSuite({ harness }: SuiteContext): void {
  const run = (...versions: string[]) => deploy((options) => harness().connect(options), versions)

  describe('live output: deployments', () => {
    it.each([
      ['removed', 'a !ask ~w !yes d !end', '1:ask 1:yes 1:end'],
      ['added', 'a b c new !new !ask ~w !yes d !end', '1:ask 1:new 1:yes 1:end'],
      ['reordered', 'c a !ask ~w b !yes d !end', '1:ask 1:yes 1:end'],
    ])('delivers each value once if steps are %s while the job is suspended', async (_, deployed, output) => {
      expect((await run('a b c !ask ~w !yes d !end', deployed)).output).toBe(output)
    })

    it('continues the attempt and the progress after a graceful stop between steps', async () => {
      const script = '%1 !start a(!text,%2,stop) %3 !between %4 b(!more) %5 !end'
      expect(await run(script, script)).toMatchObject({
        output: '1:start 1:text 1:between 1:more 1:end',
        progress: [1, 2, 3, 4, 5],
      })
    })

    // Guarantees: O17.
    it('does not report earlier progress again when a suspended job resumes', async () => {
      const script = '%1 a %2 b(%3) ~w c'
      expect(await run(script, script)).toMatchObject({ progress: [1, 2, 3], stored: 3 })
    })

    it('warns of a value that is added between passed steps while another one is removed', async () => {
      const { output, warnings } = await run('a !old b c ~w', 'a b !added c ~w')
      expect(output).toBe('1:old')
      expect(warnings).toContain('OUTPUT_SKIPPED')
    })
  })
}
