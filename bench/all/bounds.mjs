// Explains the bottleneck of a plan row. A row below its target must have an entry.
// `npm run bench -- --all --page` copies the entries to docs/performance.md, so links are relative to that page.
export const BOUNDS = {
  'redis/process/10':
    "Node's main thread is the bottleneck. It uses up to twice as much CPU as the server. The ratio to BullMQ varies from 8 to 12, and is lowest in the shortest runs.",
  'redis/processes':
    'One worker and the server already use both cores. Two workers reach 0.8 to 1.2 times the throughput of one, depending on the run.',
  'redis/enqueue-one':
    'Both processes sleep between calls, and waking them costs more than the work. An empty Lua script takes over 80 % as long as an enqueue.',
  'redis/enqueue-concurrent':
    "Node's main thread uses 1.25 times as much CPU as the server. It spends 20 % on validating and encoding jobs, 20 % on packing them for the script, and 10 % on creating the benchmark's inputs.",
  'redis/enqueue-bulk':
    'A job takes 5.3 µs in Node (a quarter of that for validation and encoding) and 4.4 µs on the server. The two barely overlap, because Holdfast validates all entries before it sends the first.',
  'redis/enqueue-bulk/bee-queue':
    'The bottleneck is the same as in redis/enqueue-bulk. Bee-Queue uses twice as much server CPU as Holdfast, but only 1.5 times as much Node CPU.',
  'redis/latency':
    "Bee-Queue returns from a blocking pop and reads the job, while Holdfast writes a lease first. The worker uses half of a job's CPU time, and the producer and the server use a quarter each. No function takes over 6 % of the worker's time.",
  'redis/threads-noop':
    'All threads and the server share two cores. The main thread uses 37 % of the CPU (a sixth of that to post tasks), the JIT compiler and the garbage collector 27 %, the other threads 23 % and the server 11 %.',
  'redis/ordered':
    "An ordered job costs the server 1.8 times as much as a plain job, and a ninth of that is finding the partition's next job. Each claim returns one job per partition, so Node (40 %) and the server (60 %) alternate instead of working in parallel.",
  'redis/flow':
    'A job with dependencies costs the server 2.3 times as much as a plain job. Nearly three quarters of that cost comes from processing, and two thirds of the processing cost is Lua code rather than Redis commands.',
  'redis/stream': 'The server is the bottleneck. Pipelined `XADD` without Holdfast is no faster in the same run.',
  'redis/feed':
    "The feed doubles the server's cost of a no-op job. Each event is written in the hash slot of its queue, read back, and appended to its stream partition. Lua code takes 80 % of the script time, and Redis commands the rest.",
  'redis/steps':
    "Node's main thread uses twice as much CPU as the server. It spends a third on step calls and their promises, 14 % on async context hooks, and 4 % on hashing the step key.",
  'postgres/process/100':
    "The server's CPU is the bottleneck, in the statement that acknowledges and claims jobs. Per job, it visits 25 pages and writes 860 bytes of WAL. Graphile Worker writes 590 bytes.",
  'postgres/process/10':
    'The bottleneck is the same as with 100 slots. Half of that statement is the update that leases jobs, which writes a new row version and three index entries per job.',
  'postgres/enqueue-concurrent':
    'Node and the server use the same CPU time per job. Concurrent callers share the statement of `enqueue-bulk`. Indexes take 29 % of that statement here, and the commit adds an eighth.',
  'postgres/enqueue-bulk': "The server's CPU is the bottleneck. It spends more than half of its time on three indexes.",
  'postgres/ordered':
    'Each claim returns one job per partition. Runs reach 0.5 to 0.6 of the throughput of unordered jobs.',
  'postgres/steps':
    'Node uses 2.4 times as much CPU as the server. Its main thread spends most of that on step calls and their promises, and a ninth on sending.',
  'postgres/steps-one':
    'In both libraries, each step waits for its own commit. Compared with DBOS, a step uses half the server CPU and slightly more Node CPU.',
  'postgres/signal':
    'A DBOS workflow waits in the memory of its process. A Holdfast job is suspended while it waits, so a worker must claim it again after the signal.',
  'sqlite/process/plainjob':
    'The store thread is the bottleneck. It spends over half of its time on two statements per job, and an eighth on commits.',
  'sqlite/enqueue-one':
    'Each call waits for a synced commit of three pages and a round trip to the store thread. That thread keeps disk I/O from blocking the event loop.',
  'sqlite/ordered':
    'An ordered job costs the store thread 2.5 times as much CPU as a plain job: a quarter in reads, a quarter in writes and a fifth in commits. A commit carries 64 jobs instead of up to 264.',
  'sqlite/dashboard':
    'The browser starts with an empty cache and shares the two cores. The server responds while the script loads. The figure is the slowest of 13 page loads, and varies from 190 to 490 ms between runs.',
  'sqlite/steps':
    "The main thread (step calls and their promises) and the store thread each wait for the other at least a third of the time. SQL statements are less than half of the store thread's work for a write.",
  'memory/process/100':
    'The main thread spends an eighth of its time on `JSON.parse` of the input, an eighth on finding and removing the job, a sixth in the dispatcher and 6 % on garbage collection.',
  'memory/threads-noop':
    "The main thread uses half of all CPU time. Piscina, its messages and system calls take 60 % of that. Holdfast's dispatcher, attempt, pool and store code take over 25 %, and a handler thread waits for that code between jobs.",
}
