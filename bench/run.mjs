// `npm run bench`: one scenario, with --all every row of docs/performance.md, or with --compare every row on two builds.
const has = (flag) => process.argv.some((argument) => argument.split('=')[0] === flag)
await import(has('--compare') ? './all/compare.mjs' : has('--all') ? './all/run.mjs' : './one.mjs')
