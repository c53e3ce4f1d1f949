/** Gives each test a memory store and a folder for its Python files. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect, defineJob, type Holdfast, type JobContract, retry } from 'holdfast'
import { inPython, type PythonOptions } from 'holdfast/python'
import { beforeEach } from 'vitest'
import { expectEventually } from '../../support/expect-eventually.ts'
import { requireLinux } from '../../support/platform.ts'
import { service } from '../../support/servers/services.ts'
import { silent } from '../../support/silent.ts'

/** Every model can use `note` and `wait_for`, which share a file with the test. It may define another `load`. */
const PRELUDE = `import os, time
NOTES = os.path.join(os.path.dirname(__file__), "notes")
def note(text):
    with open(NOTES, "a") as notes: notes.write(f"{text}\\n")
def notes():
    with open(NOTES) as file: return file.read().splitlines()
def wait_for(text):
    while text not in notes(): time.sleep(0.005)
def load(): pass
`

export const job = defineJob<unknown, unknown>('predict', { retry: retry.none() })
export const range = (length: number): number[] => Array.from({ length }, (_, index) => index)

class Scene {
  hf!: Holdfast
  folder = ''
  python = ''

  constructor(readonly job: JobContract) {}

  write(name: string, text: string | Buffer): string {
    writeFileSync(join(this.folder, name), text)
    return join(this.folder, name)
  }

  model(code: string): string {
    return this.write('model.py', `${PRELUDE}${code}\n`)
  }

  handler(file: string, options: PythonOptions = {}, definition: JobContract = this.job) {
    return inPython(definition, file, { python: this.python, needs: { gpu: 1 }, ...options })
  }

  /** Starts a worker with one device. */
  work(code: string, options: PythonOptions = {}, definitions: readonly JobContract[] = [this.job]) {
    const file = this.model(code)
    const handlers = definitions.map((definition) => this.handler(file, options, definition))
    return this.hf.worker({ resources: { gpu: ['3'] }, handlers })
  }

  notes(): string[] {
    const path = join(this.folder, 'notes')
    return existsSync(path) ? readFileSync(path, 'utf8').split('\n').slice(0, -1) : []
  }

  note(text: string): void {
    writeFileSync(join(this.folder, 'notes'), `${text}\n`, { flag: 'a' })
  }

  noted(text: string): Promise<void> {
    return expectEventually(() => this.notes()).toContain(text)
  }

  /** Enqueues the jobs at once, and waits for all of them. */
  async runAll(inputs: readonly unknown[], definition: JobContract = this.job) {
    const handles = await this.hf.enqueueMany(inputs.map((input) => ({ job: definition, input })))
    return Promise.all(
      handles.map(async (handle) => {
        const output: unknown = await handle.result().catch(() => undefined)
        const record = await this.hf.get(handle.id)
        return { id: handle.id, output, failure: record?.lastFailure ?? null, attempts: record?.attempts }
      }),
    )
  }

  async run(input: unknown, definition: JobContract = this.job) {
    const [outcome] = await this.runAll([input], definition)
    if (outcome === undefined) throw new Error('no job was enqueued')
    return outcome
  }
}

export function useScene(definition: JobContract = job): Scene {
  const scene = new Scene(definition)
  beforeEach(async () => {
    requireLinux('Python models')
    scene.python = process.env.HOLDFAST_TEST_PYTHON ?? (await service('python')).program
    scene.folder = mkdtempSync(join(tmpdir(), 'holdfast-python-'))
    scene.write('notes', '')
    scene.hf = await connect('memory:', { logger: silent, topics: { frames: { partitions: 1 } } })
    return async () => {
      await scene.hf.close()
      rmSync(scene.folder, { recursive: true })
    }
  })
  return scene
}

/** Stands in for PyTorch, whose calls all fail once the device is broken. */
export const TORCH = `class cuda:
    is_broken = False
    def is_initialized(): return True
    def synchronize():
        if cuda.is_broken: raise RuntimeError("CUDA error: device-side assert triggered")
`
