// Runs `npm test` on Node 24. Copies the tracked files to .node24/, and installs Node 24 (from npm's `node` package) and
// better-sqlite3 13, which ships binaries for Node 22 and later.
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('..', import.meta.url))
const home = join(root, '.node24')
const project = join(home, 'project')
const runtime = join(home, 'runtime')
rmSync(home, { recursive: true, force: true })
mkdirSync(project, { recursive: true })
mkdirSync(runtime, { recursive: true })

for (const file of execFileSync('git', ['ls-files', '-z'], { cwd: root, encoding: 'utf8' })
  .split('\0')
  .filter(Boolean)) {
  mkdirSync(dirname(join(project, file)), { recursive: true })
  cpSync(join(root, file), join(project, file))
}

// The override also covers test packages that depend on version 12, which would need compiling. node@24 ships no headers.
const manifest = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8'))
manifest.optionalDependencies['better-sqlite3'] = '^13'
manifest.overrides = { ...manifest.overrides, 'better-sqlite3': '^13' }
writeFileSync(join(project, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`)

function run(command, args, options) {
  console.log(`> ${command} ${args.join(' ')}`)
  const { status } = spawnSync(command, args, { stdio: 'inherit', ...options })
  if (status !== 0) process.exit(status ?? 1)
}

writeFileSync(join(runtime, 'package.json'), '{"private":true}')
run('npm', ['install', '--no-audit', '--no-fund', 'node@24'], { cwd: runtime })
const bin = join(runtime, 'node_modules', 'node', 'bin')
const env = {
  ...process.env,
  PATH: `${bin}:${process.env.PATH}`,
  npm_config_nodedir: join(runtime, 'node_modules', 'node'),
}
run('node', ['--version'], { cwd: project, env })
run('git', ['init', '-q'], { cwd: project, env })
// The rolling deploy tests build earlier releases from their commits.
const objects = execFileSync('git', ['rev-parse', '--path-format=absolute', '--git-path', 'objects'], { cwd: root })
writeFileSync(join(project, '.git/objects/info/alternates'), objects)
run('git', ['add', '-A'], { cwd: project, env })
run('npm', ['install', '--no-audit', '--no-fund'], { cwd: project, env })
run('node', ['scripts/test.mjs', ...process.argv.slice(2)], { cwd: project, env })
