/** Checks that the decorators of `holdfast/nest` accept only methods that fit the job definition. */
import { type BatchJob, defineJob, type JobContext } from 'holdfast'
import { BatchHandler, JobHandler } from 'holdfast/nest'
import { expectTypeOf, test } from 'vitest'
import { z } from 'zod'

declare class Methods {
  measure(input: string, ctx: JobContext): Promise<number>
  constant(): number
  narrow(input: 'a'): number
  square(input: number): number
  echo(input: string): Promise<string>
  measureAll(jobs: BatchJob<string, number>[]): void
  measureReadonly(jobs: readonly BatchJob<string, number>[]): Promise<void>
  squareAll(jobs: BatchJob<number, number>[]): void
}
/** The descriptor that the compiler passes to a decorator of the method. */
declare function describeMethod<Key extends keyof Methods>(key: Key): TypedPropertyDescriptor<Methods[Key]>

const measure = defineJob<string, number>('measure')

test('@JobHandler checks the input and the output of the method', () => {
  const parsed = defineJob('parsed', { input: z.string().transform(Number) })
  expectTypeOf(() => [
    JobHandler(measure)({}, '', describeMethod('measure')),
    JobHandler(measure)({}, '', describeMethod('constant')),
    JobHandler(parsed)({}, '', describeMethod('square')),
    // @ts-expect-error the method receives the parsed input
    JobHandler(parsed)({}, '', describeMethod('measure')),
    // @ts-expect-error the method does not accept every string
    JobHandler(measure)({}, '', describeMethod('narrow')),
    // @ts-expect-error the output is a number
    JobHandler(measure)({}, '', describeMethod('echo')),
  ]).toBeFunction()
})

test('@BatchHandler checks the jobs of the method', () => {
  expectTypeOf(() => [
    BatchHandler(measure, { size: 5 })({}, '', describeMethod('measureAll')),
    BatchHandler(measure, { size: 5 })({}, '', describeMethod('measureReadonly')),
    // @ts-expect-error the inputs are strings
    BatchHandler(measure, { size: 5 })({}, '', describeMethod('squareAll')),
    // @ts-expect-error the method takes one input
    BatchHandler(measure, { size: 5 })({}, '', describeMethod('measure')),
  ]).toBeFunction()
})
