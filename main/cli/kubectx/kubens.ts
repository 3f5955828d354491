import { namespaceKind } from '../../api/kinds/core/cluster/namespace.ts'
import { StatusError } from '../../api/machinery/status-error.ts'
import { withEntry } from '../common/config/kubeconfig.ts'
import { currentContext } from './kubectx.ts'
import { Switcher, version, wrapping, type ToolParts } from './tool.ts'

const usage = `Switch between Kubernetes namespaces.

USAGE:
  kubens                    : list the namespaces in the current context
  kubens <NAME>             : change the active namespace of current context
  kubens <NAME> --force/-f  : force change the active namespace of current context (even if it doesn't exist)
  kubens -                  : switch to the previous namespace in this context
  kubens -c, --current      : show the current namespace
  kubens -h,--help          : show this message
  kubens -u,--unset         : unset the namespace choice (set to 'default')
  kubens -V,--version       : show version`

const options = [
  '--current\tShow the current namespace',
  '--unset\tGo back to the namespace default',
  '--force\tSwitch even if the namespace does not exist',
  '-\tSwitch to the previous namespace',
]

const isForce = (word: string): boolean => word === '-f' || word === '--force'

export function runKubens(argv: readonly string[], parts: ToolParts): Promise<number> {
  const tool = new Switcher(parts)
  return tool.run(async () => {
    if (await tool.complete(argv, options, () => namespaces(tool))) return
    const [word, other] = argv
    if (argv.length > 2) throw new Error('too many arguments')
    if (word === undefined) {
      const { namespace } = await position(tool, () => 'cannot read current namespace')
      return tool.list(await namespaces(tool), namespace)
    }
    if (other !== undefined) {
      if (!argv.some(isForce))
        throw new Error(`unsupported arguments [${argv.map((each) => JSON.stringify(each)).join(' ')}]`)
      return switchTo(tool, isForce(other) ? word : other, true)
    }
    if (word === '-h' || word === '--help') return tool.print(usage)
    if (word === '-V' || word === '--version') return tool.print(version)
    if (word === '-c' || word === '--current')
      return tool.print((await position(tool, (context) => `failed to read namespace of "${context}"`)).namespace)
    if (word !== '-u' && word !== '--unset') return switchTo(tool, word, false)
    const { context } = await position(tool, () => 'failed to clear namespace')
    tool.changeConfig((config) => withEntry(config, 'contexts', context, { namespace: 'default' }))
    tool.succeed(`Active namespace is "${tool.coloured('success', 'default')}".`)
  })
}

/** The current context and its namespace. `failure` begins the message for a context that has no entry. */
async function position(
  tool: Switcher,
  failure: (context: string) => string,
): Promise<{ context: string; namespace: string }> {
  const config = await tool.config()
  const context = currentContext(config)
  const entry = config.contexts?.find(({ name }) => name === context)
  if (!entry) throw new Error(`${failure(context)}: context with name "${context}" not found`)
  return { context, namespace: entry.context.namespace ?? 'default' }
}

function namespaces(tool: Switcher): Promise<string[]> {
  return wrapping(
    'could not list namespaces (is the cluster accessible?): failed to list namespaces from k8s API',
    async () => {
      const { items } = await tool.factory().client().list(namespaceKind)
      return items.map(({ metadata }) => metadata.name ?? '')
    },
  )
}

function exists(tool: Switcher, name: string): Promise<boolean> {
  const failure = 'failed to query if namespace exists (is cluster accessible?)'
  return wrapping(`${failure}: failed to query namespace ${JSON.stringify(name)} from k8s API`, async () => {
    if (name === '') throw new Error('resource name may not be empty')
    if (name.includes('/')) throw new Error(`invalid resource name ${JSON.stringify(name)}: [may not contain '/']`)
    try {
      await tool.factory().client().get(namespaceKind, name)
      return true
    } catch (error) {
      if (error instanceof StatusError && error.reason === 'NotFound') return false
      throw error
    }
  })
}

async function switchTo(tool: Switcher, target: string, isForced: boolean): Promise<void> {
  if (target.startsWith('-') && target !== '-') throw new Error(`unsupported option ${JSON.stringify(target)}`)
  const { context, namespace } = await position(tool, () => 'failed to get current namespace')
  const stateFile = `kubens/${context}`
  const name = target === '-' ? tool.previous(stateFile) : target
  if (target === '-' && name === '') throw new Error(`No previous namespace found for current context (${context})`)
  if (!isForced && !(await exists(tool, name))) throw new Error(`no namespace exists with name "${name}"`)
  tool.changeConfig((config) => withEntry(config, 'contexts', context, { namespace: name }))
  if (name !== namespace) tool.keepPrevious(stateFile, namespace)
  tool.succeed(`Active namespace is "${tool.coloured('success', name)}"`)
}
