// A Vitest reporter that prints the files whose tests took the longest.

const FILES_MAX = 10

export default class SlowestFiles {
  onTestRunEnd(modules) {
    const secondsOf = (module) => module.diagnostic().duration / 1000
    console.log('Slowest files:')
    for (const module of modules.toSorted((one, other) => secondsOf(other) - secondsOf(one)).slice(0, FILES_MAX))
      console.log(`${secondsOf(module).toFixed(1).padStart(7)} s  ${module.relativeModuleId} [${module.project.name}]`)
  }
}
