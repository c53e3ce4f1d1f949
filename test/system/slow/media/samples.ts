/** Generates photos and videos whose content shows whether an output is complete and in order. */
import sharp from 'sharp'
import { expect } from 'vitest'
import { ffmpeg, probeStreams } from '../../../support/ffmpeg.ts'

const TONE_HZ = 440
const SAMPLE_HZ = 48_000

export const createPhoto = (width: number, height: number, red = 0) =>
  sharp({ create: { width, height, channels: 3, background: { r: red, g: 120, b: 200 } } })

interface Video {
  readonly seconds: number
  readonly size?: string
  readonly hasAudio?: boolean
  /** Further options for the output file. */
  readonly args?: readonly string[]
}

/** The video has 25 frames per second. Each frame differs in brightness from its neighbours, and the audio is a tone. */
export async function createVideo(path: string, { seconds, size = '320x180', hasAudio = true, args = [] }: Video) {
  const picture = `color=s=16x16:r=25:d=${seconds},geq=lum='20+mod(N*23,210)':cb=128:cr=128,scale=${size},setsar=1`
  const audio = hasAudio ? ['-f', 'lavfi', '-i', `sine=${TONE_HZ}:r=${SAMPLE_HZ}:d=${seconds}`] : []
  await ffmpeg('-f', 'lavfi', '-i', picture, ...audio, ...args, path)
}

const brightnessOfFrames = (path: string): Promise<Buffer> =>
  ffmpeg('-i', path, '-vf', 'fps=25,scale=1:1', '-pix_fmt', 'gray', '-f', 'rawvideo', '-')

/** Expects H.264 of the given size, with every frame of `source` at its time, and with its tone unbroken. */
export async function expectTranscoded(output: string, source: string, expected: Video): Promise<void> {
  const { seconds, size = '320x180', hasAudio = true } = expected
  const streams = await probeStreams(output)
  expect(streams.map(({ codec_name }) => codec_name)).toEqual(hasAudio ? ['h264', 'aac'] : ['h264'])
  expect(`${streams[0]?.width}x${streams[0]?.height}`).toBe(size)
  for (const { duration } of streams) expect(Number(duration)).toBeCloseTo(seconds, 1)

  const [actual, original] = await Promise.all([brightnessOfFrames(output), brightnessOfFrames(source)])
  expect(actual.length).toBe(Math.round(seconds * 25))
  expect([...original.keys()].filter((at) => !(Math.abs(Number(actual[at]) - Number(original[at])) < 8))).toEqual([])
  if (hasAudio) await expectUnbrokenTone(output)
}

/** Each sample of a pure tone is the negative of the sample 11 half periods earlier. A gap or a repeat breaks that. */
async function expectUnbrokenTone(path: string): Promise<void> {
  const bytes = await ffmpeg('-i', path, '-ac', '1', '-ar', String(SAMPLE_HZ), '-f', 'f32le', '-')
  // Encoders fade in and out.
  const samples = new Float32Array(Uint8Array.from(bytes).buffer).subarray(SAMPLE_HZ / 10, -SAMPLE_HZ / 10)
  const lag = (5.5 * SAMPLE_HZ) / TONE_HZ
  const peak = samples.reduce((max, sample) => Math.max(max, sample), 0)
  expect(peak).toBeGreaterThan(0.05)
  expect(samples.subarray(lag).findIndex((sample, at) => Math.abs(sample + Number(samples[at])) > peak / 3)).toBe(-1)
}
