// The entry point of `npm run bench`. Runs one scenario, or with --all every row of docs/performance.md.
await import(process.argv.includes('--all') ? './all/run.mjs' : './one.mjs')
