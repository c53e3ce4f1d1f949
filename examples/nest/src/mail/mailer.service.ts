import { randomUUID } from 'node:crypto'
import { setTimeout } from 'node:timers/promises'
import { Injectable, Logger, type OnModuleDestroy } from '@nestjs/common'

/** Stands in for a mail client whose connection closes with the application. */
@Injectable()
export class MailerService implements OnModuleDestroy {
  private readonly logger = new Logger(MailerService.name)
  private isOpen = true

  async send(to: string): Promise<string> {
    this.logger.log(`Sending to ${to}`)
    await setTimeout(1000)
    if (!this.isOpen) throw new Error('The connection is closed')
    return randomUUID()
  }

  onModuleDestroy() {
    this.isOpen = false
    this.logger.log('Closed the connection')
  }
}
