/** The versions of this package and of Node. */
import { VERSION as MANIFEST_VERSION } from '../manifest.js'

// Redeclared here because the published types do not include `manifest.d.ts`.
/** The version of Holdfast. */
export const VERSION: string = MANIFEST_VERSION
export const NODE_VERSION = process.versions.node
