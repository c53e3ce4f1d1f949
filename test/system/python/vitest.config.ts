/** The configuration of `npm run test:python`. It runs the tests of the Python host, and those that need NumPy. */
import { defineConfig } from 'vitest/config'
import { base } from '../../../vitest.config.ts'

const include = ['test/system/python/{values.test,errors.test,calls.test,numpy.suite}.ts']

export default defineConfig({ ...base, test: { ...base.test, include } })
