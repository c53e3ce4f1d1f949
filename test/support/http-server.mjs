// Node closes an idle connection after 5 s. After a stall, `fetch` can reuse that connection just as it closes, and
// fails with ECONNRESET. The servers of the tests therefore leave the closing to their clients.
import http from 'node:http'

/** @param {http.RequestListener} listener */
export const createServer = (listener) => http.createServer({ keepAliveTimeout: 0 }, listener)
