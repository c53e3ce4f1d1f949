// `npm run bench`: one scenario, or with --all every row of docs/performance.md.
await import(process.argv.includes('--all') ? './all/run.mjs' : './one.mjs')
