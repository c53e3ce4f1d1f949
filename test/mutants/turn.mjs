/** The planted bugs of one run: those in files that the last commits changed, and of all others those whose turn it is. */
import { spawnSync } from 'node:child_process'
import { someOf } from '../../scripts/slice.mjs'

const EACH_RUN = 20
const TOUCHED_MAX = 14
const COMMITS = 10
/** A file that was moved, or that imports one that was, is as good as before. */
const IMPORTS = ['^import ', '^export .* from ', '^} from ', '^  (type )?[A-Za-z]+,$']

function git(...args) {
  const { stdout } = spawnSync('git', args, { cwd: new URL('.', import.meta.url), encoding: 'utf8' })
  return stdout ?? ''
}

/** What a commit changed, as dist/ names it. */
function changedBy(commit) {
  const ignored = IMPORTS.map((pattern) => `--ignore-matching-lines=${pattern}`)
  const fields = git('show', '--numstat', '-z', '--find-renames', '--format=', ...ignored, commit).split('\0')
  const files = new Set()
  for (let at = 0; at < fields.length; at += 1) {
    const [added, deleted, path] = (fields[at] ?? '').trim().split('\t')
    // Of a file that was moved both names follow.
    if (path === '') at += 2
    const name = path || fields[at]
    if (name && Number(added) + Number(deleted) > 0) files.add(name.replace(/\.ts$/, '.js'))
  }
  return files
}

/** The latest commit first; where there are too many, some of those that a commit touched. */
function touched(mutants, filesOf) {
  const chosen = new Set()
  for (const commit of git('log', `-${COMMITS}`, '--format=%H').split('\n').filter(Boolean)) {
    const files = changedBy(commit)
    const more = mutants.filter((mutant) => !chosen.has(mutant) && filesOf(mutant).some((file) => files.has(file)))
    const room = TOUCHED_MAX - chosen.size
    for (const mutant of more.length > room ? someOf(more, room) : more) chosen.add(mutant)
    if (more.length >= room) {
      if (more.length > room)
        console.log(`the last commits touched more planted bugs than a run has room for: some of them`)
      break
    }
  }
  return chosen
}

/** `filesOf` gives the files of dist/ that a mutant changes. */
export function mutantsInTurn(mutants, filesOf) {
  const near = touched(mutants, filesOf)
  const others = someOf(
    mutants.filter((mutant) => !near.has(mutant)),
    EACH_RUN - near.size,
  )
  console.log(`${near.size} planted bugs in files that the last commits changed, ${others.length} of the others`)
  return [...near, ...others]
}
