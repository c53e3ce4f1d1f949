/** Runs every S3 suite in one file, so that the server is installed and started once. */
import './requests.suite.ts'
import './jobs.suite.ts'
import './loading.suite.ts'
