import type { JoinedNamespaces, ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { fail } from '../../programs/lib/distribution.ts'
import { scanArguments } from '../../programs/lib/option-scan.ts'
import { enterMachine } from '../host/enter-machine.ts'
import type { Host } from '../host/host.ts'
import { membershipOf, type NamespaceType } from '../host/namespaces.ts'
import { execute, namespace, ownerOf } from './node-nsenter.ts'
import { nsenterOptions } from './options.ts'

const fileOption = /^(?:--(mount|net|uts|pid|ipc|cgroup)=|-([mnupiC])=?)(\/.*)$/
const types: Readonly<Record<string, NamespaceType>> = {
  mount: 'mnt',
  m: 'mnt',
  n: 'net',
  u: 'uts',
  p: 'pid',
  i: 'ipc',
  C: 'cgroup',
}

/**
 * nsenter in a privileged container. It finds the node's namespaces by PID with hostPID, or in the node's /proc on a
 * hostPath volume. With the node's mount namespace it enters all the others too, and from there a pod's.
 */
export function nsenter(host: () => Host): Program {
  return async (context) => {
    await scanArguments(context, nsenterOptions, { stop: true })
    const words = context.argv.slice(1)
    const separator = words.indexOf('--')
    const first =
      separator >= 0
        ? separator + 1
        : words.findIndex(
            (word, index) => !word.startsWith('-') && !(words[index - 1] === '-t' || words[index - 1] === '--target'),
          )
    if (!context.privileged) {
      await context.stderr.write("nsenter: reassociate to namespace 'ns/mnt' failed: Operation not permitted\n")
      return 1
    }
    const command = first < 0 ? [] : words.slice(first)
    const options = words.slice(0, first < 0 ? undefined : first)
    const files = options.map((word) => fileOption.exec(word)).filter((match) => match !== null)
    if (files.length > 0) {
      const paths = files.map(([, long, short, path]) => [types[long ?? short!] ?? long, path] as NamespaceFile)
      const code = await enterByFiles(context, host(), paths, command)
      if (code !== undefined) return code
    }
    // Without hostPID, PID 1 is in the pod.
    if (!context.hostPid) return run(context, command)
    const target = /(?:^| )(?:-t ?|--target[ =])(\d+)/.exec(options.join(' '))?.[1]
    const entersPod = target !== undefined && membershipOf(host(), Number(target)).sandbox !== undefined
    return enterMachine(context, host(), entersPod ? ['nsenter', ...words] : command)
  }
}

type NamespaceFile = readonly [type: NamespaceType, path: string]

/** Enters the namespaces that the files name. Returns undefined if they are all the container's own. */
async function enterByFiles(
  context: ProcessContext,
  host: Host,
  files: readonly NamespaceFile[],
  command: readonly string[],
): Promise<number | undefined> {
  const foreign = files.filter(([, path]) => context.hostPid || !/^\/proc\/(?:1|self)\/ns\//.test(path))
  if (foreign.length === 0) return undefined
  let joined: JoinedNamespaces = {}
  let entersPod = false
  const options: string[] = []
  for (const [type, path] of foreign) {
    const onNode = pathOnNode(context, host, path)
    const owner = onNode === undefined ? undefined : ownerOf(host, onNode, type)
    if (!owner) return fail(context, `cannot open ${path}: No such file or directory`)
    entersPod ||= owner.sandbox !== undefined
    options.push(`--${type === 'mnt' ? 'mount' : type}=${onNode}`)
    if (type !== 'mnt') joined = { ...joined, ...namespace(host, context, owner, type) }
  }
  if (foreign.some(([type]) => type === 'mnt'))
    return enterMachine(context, host, entersPod ? ['nsenter', ...options, '--', ...command] : command)
  context.join(joined)
  return run(context, command)
}

/** The node's own path of a namespace file, if the container can reach that file. */
function pathOnNode(context: ProcessContext, host: Host, path: string): string | undefined {
  const [, directory = '', file] = /^(.*?)(\/\d+\/ns\/\w+|\/netns\/[^/]+)$/.exec(context.path(path)) ?? []
  if (file === undefined) return undefined
  if (directory === '/proc' && context.hostPid) return `/proc${file}`
  const mounted = context.files.find(directory || '/')
  const parents = file.startsWith('/netns/') ? ['/run', '/var/run'] : ['/proc']
  const parent = mounted && parents.find((each) => host.state.files.find(each) === mounted)
  return parent && parent + file
}

function run(context: ProcessContext, command: readonly string[]): Promise<number> {
  return execute(
    context,
    command.length > 0 ? command : ['sh'],
    (name, reason) => `nsenter: failed to execute ${name}: ${reason}`,
  )
}
