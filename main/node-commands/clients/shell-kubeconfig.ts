import type { ShellKubeconfig } from '../../../preload/contract/shell-kubeconfig.ts'
import { mergeConfigs } from '../../cli/common/config/kubeconfig.ts'
import { configPaths, loadConfigs } from '../../cli/common/config/load.ts'
import type { Machine } from '../../kernel/machine.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import type { KubeconfigReader } from '../../node/runtime/processes/terminal.ts'
import { configFiles } from './config-files.ts'

const noFlags = { text: (): string => '' }
/** KUBECONFIG may name any file, and a prompt must not wait for it. */
const sizeMax = 256 * 1024

type Contexts = Pick<ShellKubeconfig, 'contexts' | 'current'>

/** Reads one login's kubeconfig as kubectl does, but without a process. It parses the files only when they change. */
export function kubeconfigReader(machine: Pick<Machine, 'name' | 'kernel'>, disk: FileSystem): KubeconfigReader {
  const files = configFiles(disk)
  let last: { readonly texts: string; readonly found: Contexts | undefined } | undefined

  function textOf(path: string): string | undefined {
    const inode = disk.find(path)
    if (inode && (inode.kind !== 'file' || inode.size > sizeMax)) throw new Error(`${path} is not a kubeconfig`)
    return inode && disk.readText(path)
  }

  return (variables, workingFolder) => {
    const environment = {
      variables: { KUBECONFIG: variables.get('KUBECONFIG') },
      homeFolder: variables.get('HOME') ?? '/',
      workingFolder,
    }
    try {
      const paths = configPaths(noFlags, environment, files)
      const texts = JSON.stringify(paths.map(textOf))
      if (texts !== last?.texts) last = { texts, found: contextsOf(loadConfigs(noFlags, environment, files)) }
      return last.found && { source: [machine.name, ...paths].join(':'), readAt: machine.kernel.now(), ...last.found }
    } catch {
      // kubectl says what is wrong with the file when the user runs it.
      return undefined
    }
  }
}

/** An edited file can hold any value where a name belongs. */
function contextsOf(loaded: ReturnType<typeof loadConfigs>): Contexts | undefined {
  const config = mergeConfigs(loaded)
  const named = (config.contexts ?? []).filter(({ name }) => typeof name === 'string' && name !== '')
  if (named.length === 0) return undefined
  const found = named.find(({ name }) => name === config['current-context'])
  const namespace: unknown = found?.context.namespace || 'default'
  return {
    contexts: named.map(({ name }) => name),
    ...(found && typeof namespace === 'string' && { current: { context: found.name, namespace } }),
  }
}
