/** Loads the optional Nest packages. */
import { HoldfastError } from '../../../core/errors.ts'

export interface Nest {
  readonly core: typeof import('@nestjs/core')
  readonly common: typeof import('@nestjs/common')
}

export async function loadNest(): Promise<Nest> {
  try {
    return { core: await import('@nestjs/core'), common: await import('@nestjs/common') }
  } catch (cause) {
    const message = 'HoldfastModule could not load Nest. Install @nestjs/core and @nestjs/common, version 10 or later'
    throw new HoldfastError('DEPENDENCY_MISSING', message, { cause })
  }
}
