import { Module } from '@nestjs/common'
import { MailController } from './mail.controller'
import { MailHandlers } from './mail.handlers'
import { MailerService } from './mailer.service'

@Module({ controllers: [MailController], providers: [MailHandlers, MailerService] })
export class MailModule {}
