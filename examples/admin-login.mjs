// HTTP basic authentication for the dashboards of the example servers. Replace it with the login of your application.
import { createHash, timingSafeEqual } from 'node:crypto'

const digest = (text) => createHash('sha256').update(text).digest()

/** Wraps a `node:http` listener. Only the user `admin` with the password in ADMIN_PASSWORD reaches it. */
export const behindLogin = (listener) => (request, response) => {
  const secret = process.env.ADMIN_PASSWORD
  const given = Buffer.from((request.headers.authorization ?? '').replace(/^Basic /, ''), 'base64')
  if (secret && timingSafeEqual(digest(given), digest(`admin:${secret}`))) return listener(request, response)
  response.writeHead(401, { 'www-authenticate': 'Basic realm="dashboard"', 'content-type': 'text/plain' })
  response.end('Start the server with ADMIN_PASSWORD set, and log in as admin with that password.\n')
}
