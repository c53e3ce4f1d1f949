// The entry point of `npm run bench`. Runs one scenario by default. --all runs every row of docs/performance.md, and
// --compare runs every row on two builds.
const has = (flag) => process.argv.some((argument) => argument.split('=')[0] === flag)
await import(has('--compare') ? './all/compare.mjs' : has('--all') ? './all/run.mjs' : './one.mjs')
