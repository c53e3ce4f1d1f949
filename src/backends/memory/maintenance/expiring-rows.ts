/**
 * Lists the finished rows whose record or output expires, in the order in which they finished. Its pages know their
 * earliest expiry, so a round of maintenance skips the pages in which nothing is due.
 */
import { ExpiryPage, type JobRow } from '../jobs/row.ts'

const PAGE_ROWS = 512

/** Returns when a job or its output expires, whichever is first, or Infinity. */
const expiryOf = ({ view }: JobRow): number =>
  Math.min(view.keepUntil ?? Number.POSITIVE_INFINITY, view.outputUntil ?? Number.POSITIVE_INFINITY)

export class ExpiringRows {
  private lastPage = new ExpiryPage()
  private readonly pages = new Set([this.lastPage])

  /** Call this whenever a row gets an earlier expiry. A row that is already listed keeps its place. */
  add(row: JobRow): void {
    const expiry = expiryOf(row)
    if (expiry === Number.POSITIVE_INFINITY) return
    if (this.lastPage.rows.size >= PAGE_ROWS) {
      this.lastPage = new ExpiryPage()
      this.pages.add(this.lastPage)
    }
    const page = row.run.expiryPage ?? this.lastPage
    row.run.expiryPage = page
    page.rows.add(row)
    if (expiry < page.expiresFrom) page.expiresFrom = expiry
  }

  delete(row: JobRow): void {
    const page = row.view.expiryPage
    if (page === null) return
    row.run.expiryPage = null
    page.rows.delete(row)
    if (page.rows.size === 0 && page !== this.lastPage) this.pages.delete(page)
  }

  /** Yields the rows that expire at or before `until`. The caller may change or delete them meanwhile. */
  *expired(until: number): Generator<JobRow, undefined> {
    for (const page of this.pages) {
      if (page.expiresFrom > until) continue
      for (const row of page.rows) if (expiryOf(row) <= until) yield row
      page.expiresFrom = Math.min(...[...page.rows].map(expiryOf))
    }
  }
}
