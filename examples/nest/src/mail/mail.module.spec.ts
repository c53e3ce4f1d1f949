import { Test, type TestingModule } from '@nestjs/testing'
import type { Holdfast } from 'holdfast'
import { HOLDFAST, HoldfastModule, HoldfastWorkers } from 'holdfast/nest'
import { MailController } from './mail.controller'
import { MailModule } from './mail.module'
import { MailerService } from './mailer.service'

describe('MailModule', () => {
  const send = jest.fn().mockResolvedValue('message-1')
  let app: TestingModule

  beforeEach(async () => {
    app = await Test.createTestingModule({
      imports: [HoldfastModule.forRoot({ url: 'memory:', workers: false }), MailModule],
    })
      .overrideProvider(MailerService)
      .useValue({ send })
      .compile()
  }, 30_000)

  afterEach(() => app.close())

  it('sends the welcome mail in a job', async () => {
    const { id } = await app.get(MailController).welcome('ada@example.com')
    expect(send).not.toHaveBeenCalled()

    expect(await app.get(HoldfastWorkers).runUntilEmpty()).toBe(1)
    expect(send).toHaveBeenCalledWith('ada@example.com')
    expect(await app.get<Holdfast>(HOLDFAST).result(id)).toEqual({ messageId: 'message-1' })
  })
})
