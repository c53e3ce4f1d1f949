import { Injectable } from '@nestjs/common'

@Injectable()
export class PrimesService {
  isPrime(value: number): boolean {
    for (let divisor = 2; divisor * divisor <= value; divisor++) if (value % divisor === 0) return false
    return value > 1
  }
}
