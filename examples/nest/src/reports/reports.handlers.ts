import { Injectable } from '@nestjs/common'
import { JobHandler } from 'holdfast/nest'
import { PrimesService } from './primes.service'
import { countPrimes } from './reports.jobs'

@Injectable()
export class ReportsHandlers {
  constructor(private readonly primes: PrimesService) {}

  // This method is CPU-bound, so it runs in a thread, where it cannot block HTTP requests.
  @JobHandler(countPrimes, { thread: { module: require.resolve('./reports.thread') } })
  count(below: number): number {
    let count = 0
    for (let value = 2; value < below; value++) if (this.primes.isPrime(value)) count++
    return count
  }
}
