import type { INestApplication } from '@nestjs/common'
import { Test } from '@nestjs/testing'
import type { Holdfast } from 'holdfast'
import { HOLDFAST, HOLDFAST_OPTIONS, HoldfastWorkers } from 'holdfast/nest'
import request from 'supertest'
import { AppModule } from '../src/app.module'
import { countPrimes } from '../src/reports/reports.jobs'

describe('AppModule (e2e)', () => {
  let app: INestApplication

  beforeAll(async () => {
    process.env.ADMIN_PASSWORD = 'test'
    const module = await Test.createTestingModule({ imports: [AppModule] })
      .overrideProvider(HOLDFAST_OPTIONS)
      .useValue({ url: 'memory:', workers: false })
      .compile()
    app = await module.createNestApplication().init()
  }, 30_000)

  afterAll(() => app.close())

  it('counts primes in a job', async () => {
    const job = await app.get<Holdfast>(HOLDFAST).enqueue(countPrimes, 100)
    await app.get(HoldfastWorkers).runUntilEmpty()
    expect(await job.result()).toBe(25)
  })

  it('reports the health of the store', async () => {
    const { body } = await request(app.getHttpServer()).get('/health').expect(200)
    expect(body.info.jobs.status).toBe('up')
  })

  it('shows the dashboard only to the administrator', async () => {
    await request(app.getHttpServer()).get('/jobs/api/session').expect(401)
    await request(app.getHttpServer()).get('/jobs/api/session').auth('admin', 'test').expect(200)
  })
})
