/** Tests the removal of a killed browser's temporary folders. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { killPrograms } from '#dist/src/core/programs/kill-programs.js'

it.each(['reported', 'found in its arguments'])(
  'removes the socket folder of a browser whose library is faster to remove the profile, which is %s',
  async (how) => {
    const folder = mkdtempSync(join(tmpdir(), 'browser-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const profile = mkdtempSync(join(folder, 'playwright_chromiumdev_profile-'))
    const sockets = mkdtempSync(join(folder, 'org.chromium.Chromium.'))
    symlinkSync(join(sockets, 'SingletonSocket'), join(profile, 'SingletonSocket'))
    const [folders, args] = how === 'reported' ? [[profile], []] : [[], [`--user-data-dir=${profile}`]]
    const browser = spawn('sh', ['-c', 'echo; read line', ...args])
    await once(browser.stdout, 'data')
    const kill = vi.spyOn(process, 'kill').mockImplementation(() => {
      browser.kill('SIGKILL')
      rmSync(profile, { recursive: true })
      return true
    })
    onTestFinished(() => kill.mockRestore())
    killPrograms({ pids: [Number(browser.pid)], marker: folder, since: Number.POSITIVE_INFINITY, folders })
    expect(readdirSync(folder)).toEqual([])
  },
)
