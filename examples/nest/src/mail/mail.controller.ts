import { Body, Controller, Post } from '@nestjs/common'
import type { Holdfast } from 'holdfast'
import { InjectHoldfast } from 'holdfast/nest'
import { sendWelcome } from './mail.jobs'

@Controller('mail')
export class MailController {
  constructor(@InjectHoldfast() private readonly hf: Holdfast) {}

  @Post()
  async welcome(@Body('to') to: string) {
    const { id } = await this.hf.enqueue(sendWelcome, { to })
    return { id }
  }
}
