/**
 * The rows of a list of jobs. They change in place and never move: what is newer waits until it is asked for, and what no longer fits is marked. Kept for
 * the address that was looked at last, so that Back finds the same rows and ticks.
 */
import { computed, signal } from '@preact/signals'
import type { JobId } from '../../../core/job.ts'
import type { JobRow, Jobs } from '../../job-api.ts'
import { PAGE } from '../../server/first-data.ts'
import { askOnce } from '../requests.ts'

/** Looks that follow each other by themselves while there is no whole page. */
const LOOKS_MAX = 5

export class JobList {
  readonly asked: string
  readonly rows = signal<readonly JobRow[]>([])
  readonly ticked = signal<ReadonlySet<JobId>>(new Set())
  /** Jobs that were held against the filter. */
  readonly looked = signal(0)
  readonly cursor = signal<string | null>(null)
  readonly isLooking = signal(false)
  readonly latest = signal<Jobs | null>(null)
  /** Newer ones that are not shown yet. */
  readonly newer = computed(() => {
    const [first] = this.rows.value
    const answered = this.latest.value?.jobs ?? []
    const at = answered.findIndex(({ id }) => id === first?.id)
    return at === -1 ? answered.filter(({ createdAt }) => createdAt > (first?.createdAt ?? 0)).length : at
  })
  /** Shown ones that are not among those that are wanted any more. */
  readonly gone = computed<ReadonlySet<JobId>>(() => {
    const { jobs = [], cursor = null } = this.latest.value ?? {}
    const there = new Set(jobs.map(({ id }) => id))
    const oldest = cursor === null ? 0 : (jobs.at(-1)?.createdAt ?? Infinity)
    return new Set(
      this.rows.value.filter(({ id, createdAt }) => createdAt > oldest && !there.has(id)).map(({ id }) => id),
    )
  })

  constructor(asked: string) {
    this.asked = asked
  }

  /** What the look at the newest page answered. */
  take(answer: Jobs): void {
    if (answer === this.latest.peek()) return
    const isFirst = this.latest.peek() === null
    this.latest.value = answer
    const isEmpty = this.rows.peek().length === 0 && answer.jobs.length > 0
    const byId = new Map(answer.jobs.map((job) => [job.id, job]))
    if (isFirst || isEmpty) this.renew()
    else this.rows.value = this.rows.peek().map((row) => byId.get(row.id) ?? row)
  }

  /** Shows what is there now. */
  renew(): void {
    const answer = this.latest.peek()
    if (answer === null) return
    this.rows.value = answer.jobs
    this.cursor.value = answer.cursor
    this.looked.value = answer.looked
    this.ticked.value = new Set(answer.jobs.map(({ id }) => id).filter((id) => this.ticked.peek().has(id)))
    if (answer.jobs.length < PAGE && answer.cursor !== null) void this.further().catch(() => null)
  }

  /** Older ones, until there is another page of them or it has looked for a while. */
  async further(): Promise<void> {
    if (this.isLooking.peek()) return
    this.isLooking.value = true
    const wanted = (Math.floor(this.rows.peek().length / PAGE) + 1) * PAGE
    try {
      for (let look = 0; look < LOOKS_MAX && this.rows.peek().length < wanted; look += 1) {
        const cursor = this.cursor.peek()
        if (cursor === null) break
        const query = new URLSearchParams(this.asked)
        query.set('limit', String(PAGE))
        query.set('cursor', cursor)
        const answer = await askOnce<Jobs>(`jobs?${query}`)
        // Somebody renewed the list in the meantime.
        if (this.cursor.peek() !== cursor) break
        const there = new Set(this.rows.peek().map(({ id }) => id))
        this.rows.value = [...this.rows.peek(), ...answer.jobs.filter(({ id }) => !there.has(id))]
        this.looked.value += answer.looked
        this.cursor.value = answer.cursor
      }
    } finally {
      this.isLooking.value = false
    }
  }

  tick(ids: readonly JobId[], isTicked: boolean): void {
    const next = new Set(this.ticked.peek())
    for (const id of ids) {
      if (isTicked) next.add(id)
      else next.delete(id)
    }
    this.ticked.value = next
  }
}

let last = new JobList('')

/** The list of these parameters: the one that was there last, if it is the same. */
export function listOf(asked: string): JobList {
  if (last.asked !== asked) last = new JobList(asked)
  return last
}
