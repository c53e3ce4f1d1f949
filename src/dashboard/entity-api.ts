/** The manual names this path for the response types of the HTTP API. */
export type * from '../admin/entity-api.ts'
