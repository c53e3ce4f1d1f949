import { Module } from '@nestjs/common'
import { PrimesService } from './primes.service'
import { ReportsHandlers } from './reports.handlers'

@Module({ providers: [ReportsHandlers, PrimesService] })
export class ReportsModule {}
