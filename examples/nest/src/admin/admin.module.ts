import { Module } from '@nestjs/common'
import { TerminusModule } from '@nestjs/terminus'
import { DashboardController } from './dashboard.controller'
import { HealthController } from './health.controller'

@Module({ imports: [TerminusModule], controllers: [DashboardController, HealthController] })
export class AdminModule {}
