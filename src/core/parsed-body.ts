/** How a server adapter tells the dashboard that the application's body parser has already read a request. */

/** The request header that has a `BodyForm`. A client that sends it only makes the checks of its own body stricter. */
export const BODY_FORM_HEADER = 'x-holdfast-body'

/**
 * `decoded`: the body was rebuilt from text, in which invalid bytes have been replaced. `parsed`: it was rebuilt from a
 * value, in which numbers have also been rounded. Both are sent as UTF-8, whatever the request's charset was.
 */
export type BodyForm = 'decoded' | 'parsed'
