/** Real ffmpeg for the tests in `test/system/slow/media/`. Tests in other folders must not need it. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { service } from './servers/services.ts'

const run = promisify(execFile)

/** Returns the name of the program, which is on the PATH. */
export const findFfmpeg = async (): Promise<string> => (await service('ffmpeg')).program

/** Runs ffmpeg and returns its standard output. Rejects if ffmpeg reports an error, such as a damaged frame. */
export async function ffmpeg(...args: readonly string[]): Promise<Buffer> {
  const options = { encoding: 'buffer', maxBuffer: Number.POSITIVE_INFINITY } as const
  const { stdout, stderr } = await run(await findFfmpeg(), ['-nostdin', '-y', '-v', 'error', ...args], options)
  if (stderr.length > 0) throw new Error(`ffmpeg ${args.join(' ')}: ${stderr}`)
  return stdout
}

export interface MediaStream {
  readonly codec_name: string
  readonly width?: number
  readonly height?: number
  readonly duration?: string
  readonly nb_frames?: string
}

export async function probeStreams(file: string): Promise<readonly MediaStream[]> {
  await findFfmpeg()
  const { stdout } = await run('ffprobe', ['-v', 'error', '-show_streams', '-of', 'json', file])
  return JSON.parse(stdout).streams
}
