// Stores the files of each story in a folder. A job can run again after a crash, so every function is safe to repeat.
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'

export const DATA_FOLDER = process.env.DATA_FOLDER ?? 'ai-pipeline-data'

const folder = (storyId) => join(DATA_FOLDER, storyId.replaceAll(/\W/g, '-'))
const picturePath = (storyId, index) => join(folder(storyId), `${index}.bmp`)

const ignoreMissing = (error) => {
  if (error.code !== 'ENOENT') throw error
}

export async function create(storyId) {
  await mkdir(folder(storyId), { recursive: true })
}

/** Fails if the draft was removed, so a sub-job that outlives the cleanup leaves no file behind. */
export const writePicture = (storyId, index, picture) => writeFile(picturePath(storyId, index), picture)

/** Returns undefined if the picture does not exist. */
export const readPicture = (storyId, index) => readFile(picturePath(storyId, index)).catch(ignoreMissing)

/** Returns the folder of the published story. */
export async function publish(storyId, text) {
  await writeFile(join(folder(storyId), 'story.txt'), text)
  return folder(storyId)
}

/** Returns the number of deleted files. */
export async function remove(storyId) {
  const files = await readdir(folder(storyId)).catch(ignoreMissing)
  await rm(folder(storyId), { recursive: true, force: true })
  return files?.length ?? 0
}
