// Selects the tests of a release that use the public API. The selection reads only the release's own files, so no
// change to the current build can remove a test from it.
import { readdirSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'

const STORES = ['memory', 'redis', 'sqlite', 'postgres', 'redis-cluster']
const DEFAULT_STORES = ['memory', 'redis']
const CONFORMANCE = /^test\/conformance\/[^/]+\//

/** These test the repository: its docs, its tools, the files that it packs, and its builds of even older releases. */
const REPOSITORY_TESTS = [
  /^test\/(docs|mutants|support|compatibility)\//,
  /^test\/[^/]+$/,
  /^test\/conformance\/[^/]+$/,
  /^test\/package\/(install|texts)\./,
  /^test\/released\/(previous-release|skipped-release|rolling-deploy)\./,
]

/** Only `--all-stores` runs these files, because they are slow or need another store or a browser. */
const ALL_STORES_ONLY = [
  /^test\/(bundle|chaos|fleet|importer|media|move|operations|redis|s3|servers|simulation)\//,
  /^test\/(postgres|sqlite|transactional)\//,
  /^test\/package\/nest-example\./,
  // These start a process for nearly every test. The default run keeps the main files of the CLI and the pool.
  /^test\/cli\/(demo.*|entities|keys|large-values|steps|work.*)\./,
  /^test\/pool\/(batches|dedicated-pools|models|module-reload|native-addon|node-flags|unawaited-calls)\./,
  /^test\/adapters\/(examples|request-bodies)\./,
  // These measure memory or traffic, simulate a long load, or repeat other tests with another version of a package.
  /^test\/ai\/long-conversation\./,
  /^test\/(runtime\/(heap|named-limits|peers|retained-heap)|xstate\/(differential\/lateness|versions))\./,
]
const OTHER_SERVICES = /^test\/support\/(chromium|servers\/postgres-server)\.ts$/
/** These run hundreds of seeds, mostly on the memory store. The default run includes them with fewer seeds. */
const MANY_SEEDS = /^test\/(applications\/applications|xstate\/differential\/differential)\.test\.ts$/
/** Code that depends on the state of its process. Other files of the default run share processes, which saves CPU. */
const PROCESS_STATE = /vi\.mock|useFakeTimers|'@opentelemetry|'prom-client|'node:v8/
/** A named memory store lives as long as its process, and two files may choose the same name. */
const NAMED_STORE = /['`]memory:[\w$]|new MemoryBackend\((?!'')/

const TYPE_IMPORT = /^import type [^']*'[^']*'/gm
const SCRIPT_PATH = /'([\w./-]+\.[cm]?[jt]s)'/g
/** Tests name the scripts of their child processes relative to this folder. */
const CHILDREN = 'test/support/children'

/** Matches code that loads the package by its name, one of its entry points, its CLI, or the class `Holdfast`. */
function publicApiPattern(folder) {
  const { exports, bin } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  const entries = Object.values(exports).flatMap((entry) =>
    entry.require ? [entry.default, entry.require.default] : [],
  )
  const paths = [...[...entries, bin.holdfast].map((path) => path.replace('./dist/', '')), 'src/client/client.js']
  return new RegExp(["from 'holdfast['/]", String.raw`importBuilt\('index'`, ...paths].join('|'))
}

/** Maps each script below `test/` to its code, without the imports that the compiler erases. */
function readScripts(folder) {
  const files = readdirSync(join(folder, 'test'), { recursive: true, encoding: 'utf8' })
    .map((path) => `test/${path}`)
    .filter((file) => /\.[cm]?[jt]s$/.test(file))
  return new Map(files.sort().map((file) => [file, readFileSync(join(folder, file), 'utf8').replace(TYPE_IMPORT, '')]))
}

/** Returns a file and all scripts that it names, directly or through other scripts. */
function filesUsedBy(file, scripts) {
  const used = new Set([file])
  for (const user of used)
    for (const [, path] of scripts.get(user).matchAll(SCRIPT_PATH))
      for (const script of [posix.join(user, '..', path), posix.join(CHILDREN, path)])
        if (scripts.has(script)) used.add(script)
  return [...used]
}

/**
 * Returns one entry for each test file and Vitest project. `folder` must contain the unchanged release.
 * @param {string} folder
 * @returns {{ file: string, project: string, isDefault: boolean }[]}
 */
export function selectTests(folder) {
  const scripts = readScripts(folder)
  const publicApi = publicApiPattern(folder)
  return [...scripts.keys()]
    .filter((file) => file.endsWith('.test.ts') && !REPOSITORY_TESTS.some((pattern) => pattern.test(file)))
    .flatMap((file) => {
      const used = filesUsedBy(file, scripts)
      if (!used.some((each) => publicApi.test(scripts.get(each)))) return []
      if (CONFORMANCE.test(file))
        return STORES.map((project) => ({ file, project, isDefault: DEFAULT_STORES.includes(project) }))
      if (MANY_SEEDS.test(file)) return [{ file, project: 'seeded', isDefault: true }]
      const isLeftOut =
        ALL_STORES_ONLY.some((pattern) => pattern.test(file)) || used.some((each) => OTHER_SERVICES.test(each))
      const code = used.map((each) => scripts.get(each)).join('\n')
      const isIsolated = isLeftOut || PROCESS_STATE.test(code) || NAMED_STORE.test(code)
      return [{ file, project: isIsolated ? 'isolated' : 'general', isDefault: !isLeftOut }]
    })
}
