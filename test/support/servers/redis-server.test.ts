/** The private Redis server starts, freezes, restarts with its data, and leaves nothing behind. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { afterEach, describe, expect, it } from 'vitest'
import { eventually, isPendingAfter, rejection } from '../event.ts'
import { RedisServer, type RedisServerOptions } from './redis-server.ts'

const servers: RedisServer[] = []
async function start(options?: RedisServerOptions): Promise<RedisServer> {
  const server = await RedisServer.start(options)
  servers.push(server)
  return server
}

afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => server.stop()))
})

const runs = (pid: number): boolean => {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

describe('a private redis-server', () => {
  it('listens on its own port, and stop removes its folder', async () => {
    const [one, other] = await Promise.all([start(), start()])
    expect(one.port).not.toBe(other.port)
    expect(one.port).toBeGreaterThanOrEqual(7000)
    expect(await one.command('SET', 'k', 'v')).toBe('OK')
    expect(await other.command('GET', 'k')).toBeNull()
    const { pid, folder } = one
    expect(pid !== null && runs(pid)).toBe(true)
    await one.stop()
    expect(one.pid).toBeNull()
    expect(pid !== null && runs(pid)).toBe(false)
    expect(existsSync(folder)).toBe(false)
  })

  it('keeps exactly the data in its append-only file after a kill', async () => {
    const kept = await start({ appendOnly: true, appendFsync: 'always' })
    const lost = await start()
    for (const server of [kept, lost]) {
      await server.command('SET', 'k', 'v')
      await server.kill()
      expect(server.pid).toBeNull()
      await server.restart()
    }
    expect(await kept.command('GET', 'k')).toBe('v')
    expect(await lost.command('GET', 'k')).toBeNull()
  })

  it('restarts cleanly as a new process on the same port', async () => {
    const server = await start({ appendOnly: true })
    const { pid, port } = server
    await server.command('SET', 'k', 'v')
    await server.restart()
    expect(server.port).toBe(port)
    expect(server.pid).not.toBe(pid)
    expect(await server.command('GET', 'k')).toBe('v')
    expect(await server.log()).toContain('User requested shutdown')
  })

  it('does not respond while paused', async () => {
    const server = await start()
    await server.pause()
    const answer = server.command('PING')
    expect(await isPendingAfter(answer, 200)).toBe(true)
    await server.resume()
    expect(await answer).toBe('PONG')
  })

  it('takes limits, passwords, users and further settings', async () => {
    const server = await start({
      maxMemory: '8mb',
      policy: 'noeviction',
      password: 'a secret',
      users: ['reader on >pw ~* -@all +get'],
      config: ['hz 50'],
      args: ['--enable-debug-command', 'local'],
    })
    expect(server.url).toBe(`redis://:a%20secret@127.0.0.1:${server.port}`)
    expect(await server.command('CONFIG', 'GET', 'maxmemory')).toEqual(['maxmemory', String(8 * 1024 * 1024)])
    expect(await server.command('CONFIG', 'GET', 'hz')).toEqual(['hz', '50'])
    expect(await server.command('ACL', 'USERS')).toEqual(['default', 'reader'])
    expect(await server.command('DEBUG', 'SLEEP', '0')).toBe('OK')
  })

  it('follows another as its replica', async () => {
    const master = await start()
    const replica = await start({ replicaOf: master })
    await master.command('SET', 'k', 'v')
    await eventually(async (see) => see(await replica.command('GET', 'k')) === 'v', 'the write is at the replica')
    expect((await rejection(replica.command('SET', 'k', 'w'))).message).toMatch(/^READONLY/)
  })

  it('includes the server log in a startup error', async () => {
    const error = await rejection(RedisServer.start({ config: ['no-such-setting 1'] }))
    expect(error.message).toContain('no-such-setting')
  })

  it('exits when its parent process is killed', async () => {
    const script = `
      import { runnerImport } from 'vite'
      const { module } = await runnerImport(${JSON.stringify(fileURLToPath(new URL('./redis-server.ts', import.meta.url)))})
      const server = await module.RedisServer.start()
      console.log(server.pid + ' ' + server.folder)
      setInterval(() => {}, 1000)`
    const child = spawn(process.execPath, ['--input-type=module', '-e', script], {
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    const [line] = await once(createInterface({ input: child.stdout }), 'line')
    const [pid, folder] = String(line).split(' ')
    expect(runs(Number(pid))).toBe(true)
    child.kill('SIGKILL')
    // The container reaper waits ten seconds before it removes a container.
    await eventually(() => !runs(Number(pid)) && !existsSync(String(folder)), 'server and folder are gone')
  })
})
