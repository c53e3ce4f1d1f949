import { defineJob } from 'holdfast'

export const countPrimes = defineJob<number, number>('count-primes', { queue: 'reports', timeout: '1m' })
