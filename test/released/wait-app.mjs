// What the release that runs `wait-scene.mjs` and the current build both read from its fixtures.
export const CLIENT_OPTIONS = /** @type {const} */ ({ namespace: 'waits' })

/** The policy of each queue of the scene. */
export async function readPolicies(hf) {
  const policies = {}
  for (const queue of ['nightly', 'limited', 'cleared']) policies[queue] = await hf.policy(queue)
  return policies
}
