import type { AddonNode } from '../../../addons/shared/addon.ts'
import { addonPrograms } from '../../../addons/table.ts'
import type { Program, ProgramLookup } from '../../../node/runtime/processes/program.ts'
import { componentProgram, podProgram, setIdleUsage } from './component-programs.ts'
import { runtimeState } from '../../../node/runtime/state.ts'
import { settingWarnings } from './setting-warnings.ts'
import type { NodeContext } from './node-context.ts'

/** The add-ons' programs on one node. Each is created at its first lookup, which may load its code. */
export function addonProgramsOf({ machine, network, options }: NodeContext): ProgramLookup {
  const node: AddonNode = {
    machine,
    network,
    spec: options.spec,
    podProgram: (name, start, usage) => podProgram(machine, name, start, usage),
    componentProgram: (name, start) => componentProgram(machine, name, start),
    setIdleUsage,
    saveFiles: () => runtimeState(machine).kept.markEdited(),
    warnNotSimulated: (scope, program, settings) => settingWarnings(machine).set(scope, program, settings),
  }
  const created = new Map<string, Program>()
  return {
    get(name) {
      const create = addonPrograms.get(name)
      if (create && !created.has(name)) created.set(name, create(node))
      return created.get(name)
    },
  }
}
