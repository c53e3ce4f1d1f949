/** Runs two blocks concurrently. It adds no rule: the rules of the nested statements must hold next to each other. */
import { fc } from '../../../../support/fast-check.ts'
import { executeBlock, type Feature, indented, type Statement } from '../feature.ts'

export default {
  statement: {
    weight: 2,
    needsNested: true,
    arbitrary: (nested) =>
      fc.tuple(nested, nested).map(
        ([left, right]): Statement => ({
          lines: ['Promise.all of', ...indented(left), 'and', ...indented(right)],
          execute: async (scope) => {
            await Promise.all([
              executeBlock(left, scope, `${scope.path}.a`),
              executeBlock(right, scope, `${scope.path}.b`),
            ])
          },
        }),
      ),
  },
} satisfies Feature
