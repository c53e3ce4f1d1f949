// Node reads NODE_EXTRA_CA_CERTS at every start: with the bundle of a whole system that takes 120 ms in place of 40, and the tests start
// thousands of processes that talk to servers of their own alone. Whoever imports this file starts its processes without.
const { env } = process
if (env.NODE_EXTRA_CA_CERTS !== undefined) env.HOLDFAST_TEST_CA_CERTS = env.NODE_EXTRA_CA_CERTS
delete env.NODE_EXTRA_CA_CERTS

/** For the environment of a process that goes to a registry. */
export const certificates = env.HOLDFAST_TEST_CA_CERTS ? { NODE_EXTRA_CA_CERTS: env.HOLDFAST_TEST_CA_CERTS } : {}
