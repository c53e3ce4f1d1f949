// Explains the bottleneck of each plan row in one sentence. A row below its target must have one.
// `npm run bench -- --all --page` copies them to docs/performance.md, so links are relative to that page.
export const BOUNDS = {
  'redis/process/10':
    'The main thread, with up to twice the CPU of the server; runs lie between 8 and 12 times BullMQ, the shortest lowest.',
  'postgres/ordered': 'A partition gives one job a turn; runs lie between 0.5 and 0.6 of the unordered rate.',
  'redis/enqueue-one':
    'Both processes sleep between calls, and waking them costs more than the work: a script that does nothing takes over four fifths of the time.',
  'redis/latency':
    'Bee-Queue ends a blocking pop and reads the job; here a claim writes a lease first, and of the CPU of a job the worker has half, producer and server a quarter each, with no function over 6 % of the worker.',
  'postgres/process/100':
    'The CPU of the server in the one statement that settles and claims: it visits 25 pages and writes 860 bytes of log a job, where Graphile Worker writes 590.',
  'postgres/enqueue-bulk': 'The CPU of the server, more than half of it for three indexes.',
  'postgres/signal':
    'A workflow of DBOS waits in the memory of its process; a job here holds nothing while it waits, and is claimed again after the signal.',
  'sqlite/enqueue-one':
    'A synced commit of three pages, and the way to the thread that keeps the disk from stopping the main loop.',
  'redis/enqueue-concurrent':
    'The main thread, with 1.25 times the CPU of the server: a fifth of it checks and encodes jobs, a fifth packs them for the script, and a tenth is the callers making their inputs.',
  'redis/enqueue-bulk':
    'A job takes 5.3 µs of Node, a quarter of it to check and encode, and 4.4 of the server; all entries are checked before the first is sent, so little of that overlaps.',
  'redis/enqueue-bulk/bee-queue':
    'As the row before: Bee-Queue takes twice as much of the server, but only half as much again of Node.',
  'redis/threads-noop':
    'Two cores for all: the main thread has 37 % of the CPU (a sixth of that posts tasks), compiler and collector beside it 27 %, the other threads 23 % and the server 11 %.',
  'redis/ordered':
    'The server, where a job costs 1.8 times one without an order, a ninth of it the search for the next in line; a partition gives one job a turn, so Node (40 %) and the server (60 %) work one after the other.',
  'redis/flow':
    'The server, where a job of a flow costs 2.3 times a plain one: nearly three quarters of that when it is worked off, of which two thirds are Lua and not its commands.',
  'redis/stream': 'The server: bare `XADD` in a pipeline is no faster in the same run.',
  'redis/feed':
    'The server, where a no-op job costs twice as much: its end is written in the slot of its queue, read back and appended to its partition, and four fifths of the time of the scripts are Lua and not its commands.',
  'redis/steps':
    'The main thread, with twice the CPU of the server: a third of it is the calls of a step and their promises, 14 % the hooks that carry the async context, and 4 % the hash of the key.',
  'postgres/process/10':
    'As with 100 slots. Half of that statement is the update that leases: a new version of each row, and an entry in three indexes.',
  'postgres/enqueue-concurrent':
    'Node and the server take the same CPU a job; the callers share the statement of `enqueue-bulk`, of which indexes are 29 % here, and the commit adds an eighth.',
  'postgres/steps':
    'The main thread: Node takes 2.4 times the CPU of the server, most of it in the calls of a step and their promises, and a ninth of its work in sending.',
  'sqlite/steps':
    'The main thread, with the calls of a step and their promises, and the thread of the store, less than half of whose work on a write is its statements; each waits for the other a third of the time or more.',
  'redis/processes':
    'One worker and the server fill both cores, so a second worker changes little: 0.8 to 1.2 times from run to run.',
  'postgres/steps-one':
    'Each step waits for a commit of its own on both sides; it costs the server half of what one of DBOS does, and Node a little more.',
  'sqlite/process/plainjob':
    'The thread of the store, which spends over half of its work in two statements a job and an eighth in commits.',
  'sqlite/ordered':
    'The thread of the store, at 2.5 times the CPU of a job without an order: a quarter in reads, a quarter in writes, and a fifth in commits, which carry 64 jobs in place of up to 264.',
  'sqlite/dashboard':
    'A browser with an empty cache, on the same two cores: the server answers while the script loads. The slowest of 13 single loads, it lies between 190 and 490 ms from run to run.',
  'memory/process/100':
    'An eighth of the main thread is `JSON.parse` of the input, an eighth finding and removing the job among all others, a sixth the dispatcher and 6 % the collector.',
  'memory/threads-noop':
    'The main thread, with half of all CPU: three fifths of it are piscina, its messages and the system, and over a quarter dispatcher, attempt, pool and store, which a thread waits for between two jobs.',
}
