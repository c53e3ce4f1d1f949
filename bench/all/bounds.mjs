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
  'redis/enqueue-concurrent':
    'Not profiled by itself; it takes the way of `enqueue-bulk`, with a promise for each job.',
  'redis/enqueue-bulk':
    'A job takes 8.6 µs of Node and 6 of the server, and one awaited call after the other lets little of that overlap.',
  'redis/enqueue-bulk/bee-queue':
    'As the row before: Bee-Queue takes twice as much of the server, but only a fifth more of Node.',
  'redis/threads-noop': 'As `memory/threads-noop`, with the server on the same two cores as three threads.',
  'redis/ordered':
    'A partition gives one job a turn, so nothing is claimed ahead, and Node and the server work one after the other.',
  'redis/flow': 'Within the noise of its target; not profiled.',
  'redis/stream': 'The server: bare `XADD` in a pipeline is no faster in the same run.',
  'redis/feed':
    'An end is written in the slot of its lane, read back, and appended to its partition, which doubles what a no-op job costs the server.',
  'redis/steps':
    'Node, with 59 µs a step against 17 of the server: promises and their async context, the collector, writes to the socket and the hash of the key.',
  'postgres/process/10':
    'As with 100 slots. Half of that statement is the update that leases: a new version of each row, and an entry in three indexes.',
  'postgres/enqueue-concurrent': 'Within the noise of its target; the callers share the statement of `enqueue-bulk`.',
  'postgres/steps-one':
    'Each step waits for a commit of its own on both sides; it costs the server half of what one of DBOS does, and Node a little more.',
  'sqlite/process/plainjob':
    'The thread of the store, which spends over half of its work in two statements a job and an eighth in commits.',
  'sqlite/ordered':
    'A partition gives one job a turn, so a commit carries 64 jobs where it carries up to 264 without an order.',
  'sqlite/dashboard':
    'A browser with an empty cache, on the same two cores: the server answers while the script loads.',
  'memory/process/100':
    'A fifth is `JSON.parse` of the input, a sixth finding and removing the job among all others; nothing else but the collector has over 4 %.',
  'memory/threads-noop':
    'The main thread, which spends twice what it does for bare piscina, spread over dispatcher, store, attempt and pool; what crosses the port adds under 1 µs.',
}
