import { Injectable } from '@nestjs/common'
import type { JobContext } from 'holdfast'
import { JobHandler } from 'holdfast/nest'
import { sendWelcome, type Welcome } from './mail.jobs'
import { MailerService } from './mailer.service'

@Injectable()
export class MailHandlers {
  constructor(private readonly mailer: MailerService) {}

  @JobHandler(sendWelcome)
  async welcome({ to }: Welcome, ctx: JobContext) {
    const messageId = await this.mailer.send(to)
    ctx.log.info({ messageId }, 'sent')
    return { messageId }
  }
}
