// Imports the build under test. Windows accepts no absolute path in `import()`, so this uses URLs.
import { pathToFileURL } from 'node:url'

const { HOLDFAST_DIST } = process.env
const dist = HOLDFAST_DIST === undefined ? new URL('../../../dist', import.meta.url) : pathToFileURL(HOLDFAST_DIST)

export const importBuilt = (file) => import(`${dist}/src/${file}.js`)
