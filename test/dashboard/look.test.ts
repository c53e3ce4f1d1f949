/** How often the dashboard looks at a store, whoever views, and what it shows while the store is away. */
import { expect, test } from 'vitest'
import { Look } from '#dist/src/dashboard/server/shared-query.js'
import { gate } from '../support/event.ts'

function scene(everyMs = 2_000) {
  let now = 0
  const asked: number[] = []
  let answer = async (): Promise<string> => `of ${now}`
  const look = new Look(
    () => {
      asked.push(now)
      return answer()
    },
    everyMs,
    () => now,
  )
  return {
    ...{ look, asked },
    pass: (ms: number): void => {
      now += ms
    },
    answers: (next: () => Promise<string>): void => {
      answer = next
    },
  }
}

test('ten viewers are one, and nobody is none', async () => {
  const { look, asked, pass } = scene()
  await Promise.all(Array.from({ length: 10 }, () => look.latest()))
  pass(1_999)
  expect(await look.latest()).toEqual({ value: 'of 0', at: 0 })
  pass(60_000)
  expect(asked).toEqual([0])
  expect(await look.latest()).toEqual({ value: 'of 61999', at: 61_999 })
})

test('a slow store is asked a twentieth of the time', async () => {
  const { look, asked, pass, answers } = scene()
  answers(async () => {
    pass(500)
    return 'slow'
  })
  await look.latest()
  pass(9_400)
  await look.latest()
  expect(asked).toEqual([0])
  pass(100)
  await look.latest()
  expect(asked).toEqual([0, 10_000])
})

test('while the store is away the old one stays with its time; without one the reason is told', async () => {
  const { look, pass, answers } = scene()
  const away = (): Promise<string> => Promise.reject(new Error('away'))
  answers(away)
  await expect(look.latest()).rejects.toThrow('away')
  answers(async () => 'there')
  pass(2_000)
  await look.latest()
  answers(away)
  pass(2_000)
  expect(await look.latest()).toEqual({ value: 'there', at: 2_000 })
  const { passed } = gate<string>()
  answers(() => passed)
  pass(2_000)
  expect(await look.latest()).toEqual({ value: 'there', at: 2_000 })
})

test('after a change whoever asks next sees it, also while a look from before it is on its way', async () => {
  const { look, answers, pass } = scene()
  await look.latest()
  answers(async () => 'changed')
  look.renew()
  expect((await look.latest()).value).toBe('changed')
  pass(2_000)
  const { passed, open } = gate<string>()
  answers(() => passed)
  const before = look.latest()
  answers(async () => 'changed again')
  look.renew()
  open('from before')
  expect((await before).value).toBe('changed again')
})
