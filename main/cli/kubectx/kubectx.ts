import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { fieldsOf, withEntry, withoutEntry, type KubeConfig } from '../common/config/kubeconfig.ts'
import { Switcher, version, wrapping, type ToolParts } from './tool.ts'

const usage = `Manage and switch between kubectl contexts.

USAGE:
  kubectx                       : list the contexts
  kubectx <NAME>                : switch to context <NAME>
  kubectx -                     : switch to the previous context
  kubectx -c, --current         : show the current context name
  kubectx -u, --unset           : unset the current context
  kubectx <NEW_NAME>=<NAME>     : rename context <NAME> to <NEW_NAME>
  kubectx <NEW_NAME>=.          : rename current-context to <NEW_NAME>
  kubectx -d <NAME> [<NAME...>] : delete context <NAME> ('.' for current-context)
                                  (this command won't delete the user/cluster entry
                                   referenced by the context entry)
  kubectx -h, --help            : show this message
  kubectx -V, --version         : show version`

const options = [
  '--current\tShow the current context',
  '--unset\tUnset the current context',
  '-d\tDelete contexts',
  '-\tSwitch to the previous context',
]
const stateFile = 'kubectx'

export function runKubectx(argv: readonly string[], parts: ToolParts): Promise<number> {
  const tool = new Switcher(parts)
  return tool.run(async () => {
    const described = async (): Promise<string[]> =>
      ((await tool.config()).contexts ?? []).map(({ name, context }) => `${name}\tCluster ${context.cluster ?? ''}`)
    if (await tool.complete(argv, options, described)) return
    const [word, ...rest] = argv
    if (word === undefined) return list(tool)
    if (['-s', '--shell', '-r', '--readonly'].includes(word))
      throw new NotSimulatedError(`kubectx ${word}`, 'the command fails; use kubectx NAME, or kubectl --context NAME', {
        manual: 'differences.md#node-tools',
      })
    if (word === '-d') {
      if (rest.length === 0) throw new Error("'-d' needs arguments")
      for (const name of rest) await remove(tool, name)
      return
    }
    if (rest.length > 0) throw new Error('too many arguments')
    if (word === '-h' || word === '--help') return tool.print(usage)
    if (word === '-V' || word === '--version') return tool.print(version)
    if (word === '-c' || word === '--current') return tool.print(currentContext(await tool.config()))
    if (word === '-u' || word === '--unset') {
      await tool.config()
      tool.changeConfig((config) => ({ ...config, 'current-context': '' }))
      return tool.succeed('Active context unset for kubectl.')
    }
    const [, newName, oldName] = /^([^=]+)=(.+)$/s.exec(word) ?? []
    if (newName && oldName) return rename(tool, oldName, newName)
    if (word.startsWith('-') && word !== '-') throw new Error(`unsupported option '${word}'`)
    return wrapping('failed to switch context', () => switchTo(tool, word))
  })
}

export function currentContext(config: KubeConfig): string {
  const name = config['current-context']
  if (!name) throw new Error('current-context is not set')
  return name
}

/** Compares runs of digits as numbers, and other text by its bytes. */
function naturally(a: string, b: string): number {
  const [first, second] = [a, b].map((name) => name.replace(/\d+/g, (digits) => digits.padStart(20, '0')))
  return first! < second! ? -1 : Number(first! > second!)
}

async function list(tool: Switcher): Promise<void> {
  if (!tool.hasConfig) return tool.warn('kubeconfig file not found')
  const config = await tool.config()
  tool.list((config.contexts ?? []).map(({ name }) => String(name)).sort(naturally), config['current-context'])
}

async function switchTo(tool: Switcher, target: string): Promise<void> {
  const name = target === '-' ? tool.previous(stateFile) : target
  if (target === '-' && name === '') throw new Error('no previous context found')
  const config = await tool.config()
  if (!fieldsOf(config, 'contexts', name)) throw new Error(`no context exists with the name: "${name}"`)
  tool.changeConfig((all) => ({ ...all, 'current-context': name }))
  if (config['current-context'] !== name) tool.keepPrevious(stateFile, config['current-context'] ?? '')
  tool.succeed(`Switched to context "${tool.coloured('success', name)}".`)
}

async function rename(tool: Switcher, target: string, newName: string): Promise<void> {
  const config = await tool.config()
  const current = config['current-context'] ?? ''
  const oldName = target === '.' ? current : target
  const fields = fieldsOf(config, 'contexts', oldName)
  if (!fields) throw new Error(`context "${oldName}" not found, can't rename it`)
  if (fieldsOf(config, 'contexts', newName)) tool.warn(`context "${newName}" exists, overwriting it.`)
  if (oldName === newName) throw new Error(`failed to change context name: context with name "${oldName}" not found`)
  tool.changeConfig((all) => ({
    ...withEntry(
      withoutEntry(withoutEntry(all, 'contexts', oldName), 'contexts', newName),
      'contexts',
      newName,
      fields,
    ),
    'current-context': oldName === current ? newName : current,
  }))
  tool.succeed(`Context ${tool.coloured('success', oldName)} renamed to ${tool.coloured('success', newName)}.`)
}

async function remove(tool: Switcher, target: string): Promise<void> {
  const config = await wrapping('error deleting context ""', () => tool.config())
  const name = target === '.' ? (config['current-context'] ?? '') : target
  const failure = (reason: string): Error => new Error(`error deleting context "${name}": ${reason}`)
  if (target === '.' && name === '') throw failure("can't use '.' as the no active context is set")
  if (!fieldsOf(config, 'contexts', name)) throw failure('context does not exist')
  tool.changeConfig((all) => withoutEntry(all, 'contexts', name))
  if (target === '.') tool.warn('You deleted the current context. Use "kubectx" to select a new context.')
  tool.succeed(`Deleted context ${tool.coloured('success', name)}.`)
}
