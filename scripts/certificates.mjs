// Importing this file removes NODE_EXTRA_CA_CERTS for child processes. A full system bundle raises Node's startup from
// 40 to 120 ms, and the tests start thousands of processes that only connect to local servers.
const { env } = process
if (env.NODE_EXTRA_CA_CERTS !== undefined) env.HOLDFAST_TEST_CA_CERTS = env.NODE_EXTRA_CA_CERTS
delete env.NODE_EXTRA_CA_CERTS

/** Environment variables for a process that connects to a registry. */
export const certificates = env.HOLDFAST_TEST_CA_CERTS ? { NODE_EXTRA_CA_CERTS: env.HOLDFAST_TEST_CA_CERTS } : {}
