import { FileSystem } from '../../node/runtime/files/file-system.ts'
import {
  ExecError,
  type JoinedNamespaces,
  type ProcessContext,
  type Program,
} from '../../node/runtime/processes/program.ts'
import { fail } from '../../programs/lib/distribution.ts'
import { readOptions } from '../../programs/lib/options.ts'
import type { Host } from '../host/host.ts'
import { membershipOf, namedNetworks, type Membership, type NamespaceType } from '../host/namespaces.ts'
import { nsenterOptions } from './options.ts'

const help = `Usage: nsenter [options] [PROGRAM [ARGUMENT...]]
Run a program in the namespaces of another process.

  -t, --target PID     the process, as crictl inspect or ps shows it
  -a, --all            all of its namespaces
  -n, --net[=FILE]     its network: addresses, routes and ports
  -m, --mount[=FILE]   its files, and so its programs
  -u, --uts[=FILE]     its host name
  -p, --pid[=FILE]     its process IDs
  -i, --ipc[=FILE]     its IPC namespace, which holds nothing here
  -C, --cgroup[=FILE]  its cgroup namespace, which holds nothing here
`
const types: Readonly<Record<string, NamespaceType>> = { n: 'net', m: 'mnt', u: 'uts', p: 'pid', i: 'ipc', C: 'cgroup' }

/** nsenter on a node. */
export function nodeNsenter(host: Host): Program {
  return async (context) => {
    const options = await readOptions(context, nsenterOptions, { stop: true })
    const { flags, values, operands } = options
    if (flags.has('h')) {
      await context.stdout.write(help)
      return 0
    }
    const target = values.get('t')
    if (target !== undefined && !/^\d+$/.test(target)) return fail(context, `failed to parse pid: '${target}'`)
    let joined: JoinedNamespaces = {}
    for (const [letter, type] of Object.entries(types)) {
      if (!flags.has(letter) && !flags.has('a')) continue
      const path = values.get(letter) ?? (target && `/proc/${target}/ns/${type}`)
      if (!path) return fail(context, `neither filename nor target pid supplied for ns/${type}`)
      const membership = ownerOf(host, context.path(path), type)
      if (!membership) return fail(context, `cannot open ${path}: No such file or directory`)
      if (type === 'mnt' && membership.sandbox && !membership.container)
        return fail(context, "a pause container has no programs; use the PID of one of the pod's other containers")
      joined = { ...joined, ...namespace(host, context, membership, type) }
    }
    context.join(joined)
    return execute(
      context,
      operands.length > 0 ? operands : [context.env.get('SHELL') ?? '/bin/sh'],
      (name, reason) => `nsenter: failed to execute ${name}: ${reason}`,
    )
  }
}

/** Replaces the process with the command, as exec does. If that fails, prints the caller's `message`. */
export async function execute(
  context: ProcessContext,
  argv: readonly string[],
  message: (name: string, reason: string) => string,
): Promise<number> {
  try {
    return await context.replace(argv)
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
    const isMissing = error.reason === 'not-found'
    await context.stderr.write(`${message(argv[0]!, error.systemText)}\n`)
    return isMissing ? 127 : 126
  }
}

/** The pod and container that own a namespace file of the node. Undefined if there is no such file. */
export function ownerOf(host: Host, path: string, type: NamespaceType): Membership | undefined {
  const [, pid, linkType, name = ''] = /^\/proc\/(\d+)\/ns\/(\w+)$|^(?:\/var)?\/run\/netns\/(.+)/.exec(path) ?? []
  if (linkType === type && host.processes.entries().some((entry) => entry.pid === Number(pid)))
    return membershipOf(host, Number(pid))
  const sandbox = type === 'net' ? namedNetworks(host).get(name) : undefined
  return sandbox && { sandbox }
}

export function namespace(
  host: Host,
  context: ProcessContext,
  { sandbox, container }: Membership,
  type: NamespaceType,
): JoinedNamespaces {
  const { machine } = host.facts
  const processes = container?.processes
  const pod = sandbox?.config.hostNetwork ? undefined : sandbox
  if (type === 'net') return { stack: pod?.stack ?? machine.stack }
  if (type === 'uts') return { hostname: pod?.config.hostname ?? machine.name }
  if (type === 'pid' && processes) return { find: (pid) => processes.find(pid) }
  if (type !== 'mnt') return {}
  if (!processes)
    return {
      mount: { files: host.filesFor(context), programs: host.programs, entries: () => host.processes.entries() },
    }
  // The caller stays root, regardless of the container's user.
  const { mounts, now, readOnly, quota } = processes.files
  const files = new FileSystem({ root: processes.files.ownRoot(), mounts, now, readOnly, quota })
  return { mount: { files, programs: processes.programs, entries: () => processes.entries() } }
}
