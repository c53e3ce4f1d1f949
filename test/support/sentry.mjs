// Loads the real Sentry SDK with its default integrations, as a preload or as a setup file. It sends nothing.
import * as Sentry from '@sentry/node'

if (!Sentry.isInitialized())
  Sentry.init({
    dsn: 'http://key@127.0.0.1/1',
    tracesSampleRate: 1,
    transport: () => ({ send: async () => ({}), flush: async () => true }),
  })
