// Explains the bottleneck of a plan row. A row below its target must have an entry.
export const BOUNDS = {
  'redis/process/100':
    'Node uses 1.6 to 1.9 times as much CPU as the Redis server, and both share two cores. The ratio to BullMQ varies from 5.4 to 7.2 between runs.',
  'redis/process/10':
    "Node's main thread is the bottleneck. It uses up to twice as much CPU as the Redis server. Holdfast's throughput is 8 to 12 times that of BullMQ, and the ratio is lowest in the shortest runs.",
  'redis/processes':
    'One worker process and the Redis server already use both cores. Two worker processes reach 0.8 to 1.2 times the throughput of one, depending on the run.',
  'redis/enqueue-one':
    'Node and the Redis server both sleep between calls, and waking them costs more than the enqueue itself. Calling an empty Lua script takes over 80 % as long as an enqueue.',
  'redis/enqueue-concurrent':
    "Node's main thread uses 1.25 times as much CPU as the Redis server. The main thread spends 20 % of its time on validating and encoding jobs, and 20 % on building the arguments of the Lua script. Creating the benchmark's inputs takes another 10 %.",
  'redis/enqueue-bulk':
    'Each job takes 5.3 µs in Node and 4.4 µs on the Redis server. Validation and encoding take a quarter of the time in Node. Node and the server rarely work at the same time, because Holdfast validates all jobs before it sends the first.',
  'redis/enqueue-bulk/bee-queue':
    'The bottleneck is the same as in redis/enqueue-bulk. Bee-Queue uses twice as much server CPU as Holdfast, but only 1.5 times as much Node CPU.',
  'redis/enqueue-unique':
    "Node's main thread and the Redis server use about the same CPU time per call, and they share two cores. A short `--quick` run reaches only about 2.6 times BullMQ's throughput, because Holdfast is still speeding up from one run to the next.",
  'redis/sequence':
    'The Redis server is the bottleneck. Releasing the next job of a key changes three sorted sets, and an entity message also reads and writes its record. A plain job that is deleted at once needs none of that. Sequenced jobs reach 37 to 54 % of its throughput, depending on the run.',
  'redis/waiting-machines':
    'The worker calls about one script per second in both cases. That script reads more keys once its queue has a timer. One waiting machine causes as many commands as 100,000.',
  'redis/fair':
    'The Redis server is the bottleneck, and a job costs it 2.5 times as much as in a plain queue. With 1,000 keys, every job of a claim has a different key. Each job therefore needs its own lookup, and must be removed from two sorted sets. A plain claim reads and trims one list for all its jobs.',
  'redis/latency':
    "Both sides need a wake-up and one more round trip, but Holdfast's round trip stores a lease, and Bee-Queue's only reads the job. The claim accounts for a third of the gap. Holdfast's code in the worker and the producer accounts for over half, spread over many small functions. Decision 14 (docs/internals/decisions/0014-latency-and-throughput-costs.md) has the timeline.",
  'redis/threads-noop':
    "Every job is one round trip between two threads, and all threads share two cores with the Redis server. The main thread uses 38 % of the CPU, the handler threads 26 %, the JIT compiler and the garbage collector 18 %, the server 11 % and the lease thread's startup 7 %. Each run starts new threads, so this row includes their warm-up: the first 8,000 jobs cost 1.6 times as much CPU as later jobs.",
  'redis/ordered':
    "A job in a topic costs the Redis server 1.8 times as much as a plain job. Finding the partition's next job accounts for a ninth of that cost. Each claim returns only one job per partition, so Node and the server alternate instead of working in parallel. Node takes 40 % of the time, and the server 60 %.",
  'redis/flow':
    'A job with dependencies costs the Redis server 2.3 times as much as a plain job. Nearly three quarters of that cost comes from processing the job, as opposed to enqueueing it. Lua code accounts for two thirds of the processing cost, and Redis commands for the rest.',
  'redis/stream':
    'The Redis server is the bottleneck. In the same run, sending pipelined `XADD` commands without Holdfast is no faster.',
  'redis/feed':
    "The feed raises the Redis server's work for a job with an empty handler by 60 to 70 %. Two thirds of the increase comes from relaying events to the `$jobs` stream, which takes one `XADD` per event. A script that only sends those commands costs almost three quarters as much as the relay script. The ratio varies from 0.57 to 0.73 between runs.",
  'redis/steps':
    "Node's main thread uses twice as much CPU as the Redis server. The main thread spends a third of its time on `ctx.step` calls and their promises. Async context hooks take 14 %, and hashing each step's idempotency key takes 4 %.",
  'redis/shared-queue':
    'A claim parks the jobs of the other service, and that service reads them again later. A job in a shared queue therefore costs the Redis server several times as much as a plain job.',
  'redis/invoke-many':
    'The ratio varies from 1.5 to 2.0 between runs. No single step dominates the CPU time of the Redis server.',
  'postgres/process/100':
    'Node and the server together use both cores. With batch leases (docs/operations/postgres.md#batch-leases), a job costs the server 6 page visits and 190 bytes of WAL. Graphile Worker writes 590 bytes per job.',
  'postgres/process/10':
    'The bottleneck is the same as with 100 slots, because prefetching makes the claims equally large.',
  'postgres/process/kept':
    "Retaining a job nearly doubles the server's work. The job is copied to the archive and its indexes, while pg-boss updates the job's row.",
  'postgres/scale':
    'The target is met with up to 16 processes. With 64 processes on two cores, the workers use more CPU than the server, and delay the claim that holds the claim lock (docs/operations/postgres.md#many-workers-on-one-queue). In a profile, half to two thirds of the large claims timed out while waiting for that lock, and about one claim in five had to be planned again.',
  'postgres/shared-queue':
    'The claims of a shared queue run one at a time, including their commits, and use no batch leases. When one service is stopped, the other also parks all of its jobs.',
  'postgres/fair':
    'A fair queue uses no batch leases, and its claims also update the state of each key. A job costs the server four times as much CPU as in a plain queue.',
  'postgres/stream':
    'Publishing reaches about half the rate of bare inserts. The figure varies from 28 k to 32 k between runs.',
  'postgres/enqueue-concurrent':
    "Node and the server use the same CPU time per job. Holdfast combines concurrent enqueues into one statement, the same one as in postgres/enqueue-bulk. Index updates take 29 % of that statement's time, and the commit adds another eighth.",
  'postgres/enqueue-bulk':
    "The server's CPU is the bottleneck. The server spends more than half of its time on updating three indexes.",
  'postgres/thread-batch':
    'Batches in a thread already run as fast as inline handlers, so the database is the bottleneck.',
  'postgres/transactional':
    'The one statement that inserts the job takes two thirds of the added time, and sending it through the driver without any Holdfast code reaches only 0.45 to 0.52 times the bare rate.',
  'postgres/latency':
    "Holdfast sends `NOTIFY` as a separate statement after the commit, so that enqueues never wait for the database-wide notification lock. That extra round trip takes a sixth of the latency. The claim takes 30 %, and is a third slower than Graphile Worker's.",
  'postgres/held-xmin':
    'Vacuum cannot remove the dead rows (docs/operations/postgres.md#vacuum-and-long-transactions). Claims read them once per second, and whenever they empty the queue.',
  'postgres/ordered': 'Each claim returns only one job per partition, and a topic uses no batch leases.',
  'postgres/steps':
    "Node uses 2.4 times as much CPU as the server. Node's main thread spends most of its time on `ctx.step` calls and their promises, and a ninth on sending data to the server.",
  'postgres/steps-one':
    'In both Holdfast and DBOS, each step waits for its own commit. A Holdfast step uses half as much server CPU as a DBOS step, and slightly more Node CPU.',
  'postgres/signal':
    'A DBOS workflow waits in the memory of its process. A Holdfast job is suspended while it waits, so a worker must claim it again after the signal.',
  'sqlite/process/plainjob':
    'The thread that runs SQLite is the bottleneck. It spends over half of its time on the two statements that each job needs, and an eighth on commits.',
  'sqlite/enqueue-one':
    'Each enqueue waits until a commit has flushed three pages to disk. It also makes a round trip to the thread that runs SQLite. Holdfast uses that thread so that disk I/O does not block the event loop.',
  'sqlite/ordered':
    'A job in a topic costs the SQLite thread 2.5 times as much CPU as a plain job. Reads take a quarter of that time, writes a quarter and commits a fifth. One commit covers 64 jobs, compared with up to 264 for a plain queue.',
  'sqlite/dashboard':
    "The browser starts with an empty cache, and shares two cores with the dashboard's server. The server answers the first API request while the browser loads the script. The figure is the slowest of 13 page loads, and varies from 190 to 490 ms between runs.",
  'sqlite/steps':
    'The main thread runs the `ctx.step` calls, and the SQLite thread stores their checkpoints. Each thread waits for the other at least a third of the time. When the SQLite thread stores checkpoints, less than half of its work is running SQL statements.',
  'memory/process/100':
    'The main thread spends an eighth of its time on parsing inputs with `JSON.parse`, and an eighth on finding and removing jobs. The dispatcher, which assigns jobs to slots, takes a sixth. Garbage collection takes 6 %.',
  'memory/threads': 'The handlers use both cores. The ratio varies from 0.96 to 0.98 between runs.',
  'memory/threads-noop':
    'Every job is one round trip between two threads. With Piscina, the thread pool library, that round trip alone costs three times as much CPU as with a bare `postMessage`. The main thread uses 45 % of the CPU, the handler threads 38 %, and the JIT compiler and the garbage collector 17 %. A handler thread is idle while the main thread finishes one job and starts the next.',
}
