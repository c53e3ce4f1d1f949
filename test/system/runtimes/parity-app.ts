/** An application that runs one handler inline, in a thread and in a process, and records what the handler sees. */
import type { Files } from '../../support/flags-app.ts'

export interface Dialect {
  readonly extension: 'js' | 'ts'
  /** How the handler imports its neighbours, with `*` for the name. */
  readonly specifier: string
  readonly isCommonJs?: boolean
}

export const SHARED_PACKAGE = {
  'package.json': { name: 'shared', version: '1.0.0', exports: { development: './source.js', default: './built.js' } },
  'source.js': `exports.build = 'source'`,
  'built.js': `exports.build = 'stale'`,
}

export const inFolder = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, content]) => [`${folder}/${name}`, content]))

export function parityApp({ extension, specifier, isCommonJs = false }: Dialect): Files {
  const type = extension === 'ts' ? ': string' : ''
  const path = (name: string): string => JSON.stringify(specifier.replace('*', name))
  const module = isCommonJs ? `require.resolve('./job')` : `new URL('./job.${extension}', import.meta.url)`
  return {
    'package.json': isCommonJs ? {} : { type: 'module' },
    'tsconfig.json': {
      compilerOptions: { module: isCommonJs ? 'commonjs' : 'preserve', target: 'es2022', paths: { '@/*': ['./*'] } },
    },
    'agent.cjs': `globalThis.agent = 'agent'`,
    [`eager.${extension}`]: `export const eager${type} = 'eager'`,
    [`lazy.${extension}`]: `export const lazy${type} = 'lazy'`,
    [`job.${extension}`]: `import { build } from 'shared'
      import { eager } from ${path('eager')}
      export default async function job(input${type}) {
        if (input === 'fail') throw Object.assign(new RangeError('broken', { cause: new Error('why') }), { code: 'MINE' })
        console.log('stdout of', input)
        console.error('stderr of', input)
        const { lazy } = await import(${path('lazy')})
        const { TS_NODE_PROJECT, ...env } = process.env
        return { modules: [build, eager, lazy], agent: globalThis.agent, env, cwd: process.cwd() }
      }`,
    [`compare.${extension}`]: `import { writeFileSync } from 'node:fs'
      import { connect, defineJob, handle, inThread, retry } from 'holdfast'
      import inline from ${path('job')}
      export async function compare() {
        const hf = await connect('memory:')
        const seen = {}
        for (const isolation of ['inline', 'thread', 'process']) {
          const job = defineJob(isolation, { retry: retry.none() })
          const [good, bad] = [await hf.enqueue(job, isolation), await hf.enqueue(job, 'fail')]
          const handler = isolation === 'inline' ? handle(job, inline) : inThread(job, ${module}, { isolation })
          await hf.runUntilEmpty({ concurrency: 1, handlers: [handler] })
          const { name, code, message, cause, stack } = (await hf.get(bad.id)).lastFailure
          const line = /job\\.[jt]s[^:]*:(\\d+)/.exec(stack)[1]
          seen[isolation] = { ...(await good.result()), error: { name, code, message, cause: cause.message }, line }
        }
        await hf.close()
        writeFileSync('seen.json', JSON.stringify(seen))
      }`,
    [`main.${extension}`]: `import { compare } from ${path('compare')}; compare()`,
    'main.test.js': `import { it } from 'vitest'; import { compare } from './compare'; it('runs', compare, 0)`,
    'vitest.config.js': `export default { test: { execArgv: ['--require', './agent.cjs'] } }`,
  }
}
