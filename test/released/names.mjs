// Lists the public names of a build: exports, error codes, states, and CLI commands with their flags.

const EXPORT = /export (?:type )?\{([^}]*)\}/g

/**
 * @param {{ exported: object, declarations: string, help: (...words: string[]) => Promise<string> }} build
 *   `exported`: the module; `declarations`: the text of its types; `help`: what `holdfast help … --json` prints.
 */
export async function publicNames({ exported, declarations, help }) {
  const declared = [...declarations.matchAll(EXPORT)].flatMap(([, names = '']) => names.split(','))
  const { commands } = JSON.parse(await help())
  const flags = []
  for (const { name } of commands) {
    const command = JSON.parse(await help(name))
    flags.push(name, ...command.flags.map((flag) => `${name} ${flag}`))
  }
  return {
    values: Object.keys(exported).sort(),
    declarations: [...new Set(declared.map((name) => name.trim()).filter((name) => name !== ''))].sort(),
    errorCodes: Object.keys(Reflect.get(exported, 'ERROR_CODES')).sort(),
    states: [...Reflect.get(exported, 'JOB_STATES')],
    commands: flags,
  }
}
