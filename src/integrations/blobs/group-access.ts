/**
 * Lets the users of one group share a blob folder. With the usual umask, the first user would create subfolders in
 * which no other user can write or delete. So the contents of a group-writable folder inherit its group and its access.
 */
import { constants } from 'node:fs'
import { open, stat } from 'node:fs/promises'
import { dirname } from 'node:path'

const { O_NOFOLLOW, O_RDONLY, S_IRGRP, S_IRWXG, S_IWGRP, S_IWOTH } = constants
const STICKY = 0o1000

/** Shares `file`, and each folder between `base` and the file, if this user owns them. */
export async function shareWithGroup(base: string, file: string): Promise<void> {
  if (process.platform === 'win32') return
  const { mode, gid } = await stat(base)
  // A sticky folder, such as /tmp, is meant to keep its users apart.
  if ((mode & S_IWGRP) === 0 || (mode & STICKY) !== 0) return
  // The group of a world-writable folder does not identify its users.
  const group = (mode & S_IWOTH) === 0 ? gid : null
  // Some volumes have fixed permissions. The blob is stored either way.
  for (let path = file; path.length > base.length; path = dirname(path)) await share(path, group).catch(() => undefined)
}

async function share(path: string, group: number | null): Promise<void> {
  const handle = await open(path, O_RDONLY | O_NOFOLLOW)
  try {
    const stats = await handle.stat()
    if (stats.uid !== process.geteuid?.()) return
    const access = stats.isDirectory() ? S_IRWXG : S_IRGRP
    if (group !== null && stats.gid !== group) await handle.chown(stats.uid, group)
    if ((stats.mode & access) !== access) await handle.chmod(stats.mode | access)
  } finally {
    await handle.close()
  }
}
