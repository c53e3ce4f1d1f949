// Compares the differences from the previous release with the list of intended breaks.

/**
 * Returns one message for each problem.
 * @param {readonly { name: string, cause?: string }[]} differences
 * @param {Readonly<Record<string, string>>} breaks
 * @param {readonly string[]} steps The anchors of the upgrade guide.
 */
export function judge(differences, breaks, steps) {
  const problems = differences
    .filter(({ name }) => !Object.hasOwn(breaks, name))
    .map(({ name, cause }) => (cause === undefined ? name : `${name}\n    ${cause}`))
  for (const [name, step] of Object.entries(breaks)) {
    if (!differences.some((each) => each.name === name)) problems.push(`listed in breaks.mjs, but not found: ${name}`)
    if (!steps.includes(step)) problems.push(`upgrading.md has no step #${step} for: ${name}`)
  }
  return problems
}
