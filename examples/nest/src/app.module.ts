import { Module } from '@nestjs/common'
import { HoldfastModule } from 'holdfast/nest'
import { AdminModule } from './admin/admin.module'
import { MailModule } from './mail/mail.module'
import { ReportsController } from './reports/reports.controller'
import { ReportsModule } from './reports/reports.module'

@Module({
  imports: [
    HoldfastModule.forRootAsync({
      useFactory: () => ({
        url: process.env.HOLDFAST_URL ?? 'sqlite:./jobs.db',
        workers: process.env.ROLE !== 'producer' && [{ queues: ['mail'], concurrency: 10 }, { concurrency: 2 }],
        shutdownDeadline: '25s',
      }),
    }),
    MailModule,
    ReportsModule,
    AdminModule,
  ],
  controllers: [ReportsController],
})
export class AppModule {}
