import { Controller, Get, Param, ParseIntPipe } from '@nestjs/common'
import type { Holdfast } from 'holdfast'
import { InjectHoldfast } from 'holdfast/nest'
import { countPrimes } from './reports.jobs'

@Controller('reports')
export class ReportsController {
  constructor(@InjectHoldfast() private readonly hf: Holdfast) {}

  @Get('primes/:below')
  async primes(@Param('below', ParseIntPipe) below: number) {
    const job = await this.hf.enqueue(countPrimes, below)
    return { count: await job.result() }
  }
}
