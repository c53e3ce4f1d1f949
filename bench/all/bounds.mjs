// One sentence for a row of the plan, by its name, on what bounds it; a row below its target must have one.
// `npm run bench -- --all --page` puts them into docs/performance.md, from where links start.
export const BOUNDS = {
  'redis/enqueue-one':
    'Both processes sleep between calls, and waking them costs more than the work: a script that does nothing takes over four fifths of the time.',
  'redis/latency':
    'Bee-Queue ends a blocking pop and reads the job; here the enqueue validates and encodes, and a claim writes a lease before the handler starts.',
  'postgres/process/100':
    'The CPU of the server in the one statement that settles and claims: it visits 25 pages and writes 860 bytes of log a job, where Graphile Worker writes 590.',
  'postgres/enqueue-bulk': 'The CPU of the server, more than half of it for three indexes.',
  'postgres/signal':
    'A workflow of DBOS waits in the memory of its process; a job here holds nothing while it waits, and is claimed again after the signal.',
  'sqlite/enqueue-one':
    'A synced commit of three pages, and the way to the thread that keeps the disk from stopping the main loop.',
}
