/** The versions of this package and of Node. */
import { VERSION as OF_MANIFEST } from '../manifest.js'

// Redeclared here because the published types do not include `manifest.d.ts`.
/** The version of Holdfast. */
export const VERSION: string = OF_MANIFEST
export const NODE_VERSION = process.versions.node
