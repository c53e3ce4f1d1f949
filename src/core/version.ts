/** The versions of this package and of Node. */
import { VERSION as OF_MANIFEST } from '../manifest.js'

/** The version of Holdfast. It is redeclared here because the published types do not include `manifest.d.ts`. */
export const VERSION: string = OF_MANIFEST
export const NODE_VERSION = process.versions.node
