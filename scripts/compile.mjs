// Compiles src/ and workers/ incrementally. The compiler's state is stored with its output, so deleting that folder
// gives a full build.
import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'

const OUTPUT_ENDING = /\.(js|js\.map|d\.ts)$/

export function compile(compiler, root, compiled) {
  const flags = ['--incremental', '--tsBuildInfoFile', join(compiled, 'tsconfig.tsbuildinfo')]
  execFileSync(process.execPath, [compiler, '-p', join(root, 'tsconfig.json'), ...flags], { stdio: 'inherit' })
  // The compiler does not delete the output of a source file that was deleted or renamed.
  for (const name of readdirSync(compiled, { recursive: true, encoding: 'utf8' })) {
    const isStale = OUTPUT_ENDING.test(name) && !existsSync(join(root, name.replace(OUTPUT_ENDING, '.ts')))
    if (isStale) rmSync(join(compiled, name))
  }
}
