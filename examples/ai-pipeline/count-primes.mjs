// A CPU-bound tool, which runs in a thread.
export default function countPrimes({ below }) {
  let count = 0
  for (let number = 2; number < below; number++) {
    let divisor = 2
    while (divisor * divisor <= number && number % divisor !== 0) divisor++
    if (divisor * divisor > number) count++
  }
  return `There are ${count} primes below ${below}.`
}
