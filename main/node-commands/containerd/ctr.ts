import type { ImageStatus } from '../../node/cri.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import type { Host } from '../host/host.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { readOptions } from '../../programs/lib/options.ts'
import { ctrImportOptions, ctrListOptions, ctrObjects, ctrOptions, otherCtrCommands } from './options.ts'

/** Access to the images in each containerd namespace. The kubelet sees only the k8s.io namespace. */
export interface NamespaceImages {
  list(namespace: string): readonly ImageStatus[]
  importImages(context: ProcessContext, namespace: string, operands: readonly string[]): Promise<number>
}

const usage =
  'USAGE:\n   ctr [-n NAMESPACE] containers|images|namespaces|tasks list [-q]\n   ctr [-n NAMESPACE] images import FILE\n'

const commandsOf = (object: string): string[] | undefined =>
  Object.entries(ctrObjects)
    .find(([names]) => names.split(' ').includes(object))?.[1]
    .split(' ')

const refused = (feature: string, instead = 'ctr only lists and imports; use crictl'): Error =>
  new NotSimulatedError(feature, instead, { manual: 'differences.md#node-tools' })

/** containerd's client: lists containers, tasks, images and namespaces, and imports images. */
export function ctr(host: Host, images: NamespaceImages): Program {
  return async (context) => {
    const global = await readOptions(context, ctrOptions, { stop: true })
    const namespace = global.values.get('n') ?? context.env.get('CONTAINERD_NAMESPACE') ?? 'default'
    const [object = 'help', verb = 'help', ...words] = global.operands
    if (global.flags.has('v') || ['help', 'h'].includes(object) || (/^-*h(?:elp)?$/.test(verb) && commandsOf(object))) {
      await context.stdout.write(
        global.flags.has('v') ? `ctr github.com/containerd/containerd/v2 ${host.state.identity.version}\n` : usage,
      )
      return 0
    }
    const isImport = verb === 'import' && commandsOf(object)?.includes(verb)
    if (otherCtrCommands.includes(object)) throw refused(`ctr ${object}`)
    if (!commandsOf(object)?.includes(verb)) {
      await context.stderr.write(`No help topic for '${commandsOf(object) ? verb : object}'\n`)
      return 3
    }
    if (!isImport && verb !== 'ls' && verb !== 'list')
      throw refused(`ctr ${object} ${verb}`, verb === 'export' ? 'use "docker save" or "podman save"' : undefined)
    const command = `ctr ${object} ${verb}`
    const { flags, operands } = await readOptions(context, isImport ? ctrImportOptions : ctrListOptions, {
      words,
      command,
    })
    if (!isImport && operands.length > 0) throw refused(`${command} with a filter`)
    if (
      !/^(?:\/var)?\/run\/containerd\/containerd\.sock$/.test(
        global.values.get('a') ?? '/run/containerd/containerd.sock',
      )
    )
      throw refused('ctr with another socket')
    const quiet = flags.has('q')
    if (!host.facts.machine.process('containerd')) {
      await context.stderr.write(
        'ctr: failed to dial "/run/containerd/containerd.sock": connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: connection refused"\n',
      )
      return 1
    }
    if (isImport) return images.importImages(context, namespace, operands)
    const kubernetes = namespace === 'k8s.io'
    const rows = rowsOf(host, object, kubernetes, kubernetes ? host.state.images.list() : images.list(namespace))!
    const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)) + 4)
    await context.stdout.write(
      (quiet ? rows.slice(1).map((row) => [row[0]!]) : rows)
        .map(
          (row) => `${row.map((cell, column) => (row.length === 1 ? cell : cell.padEnd(widths[column]!))).join('')}\n`,
        )
        .join(''),
    )
    return 0
  }
}

function rowsOf(
  host: Host,
  object: string,
  kubernetes: boolean,
  stored: readonly ImageStatus[],
): string[][] | undefined {
  const { state, processes } = host
  if (['namespaces', 'namespace', 'ns'].includes(object))
    return [
      ['NAME', 'LABELS'],
      ['k8s.io', ''],
    ]
  if (['containers', 'container', 'c'].includes(object)) {
    const sandboxes = [...state.sandboxes.values()].map(({ id }) => [
      id,
      'registry.k8s.io/pause:3.10.1',
      'io.containerd.runc.v2',
    ])
    const containers = [...state.containers.values()].map(({ id, config }) => [
      id,
      config.image,
      'io.containerd.runc.v2',
    ])
    return [['CONTAINER', 'IMAGE', 'RUNTIME'], ...(kubernetes ? [...sandboxes, ...containers].sort() : [])]
  }
  if (['tasks', 'task', 't'].includes(object)) {
    const running = [...state.containers.values()]
      .filter((each) => each.state === 'running')
      .map((each) => [each.id, String(processes.pidOf(each)), 'RUNNING'])
    return [['TASK', 'PID', 'STATUS'], ...(kubernetes ? running.sort() : [])]
  }
  if (['images', 'image', 'i'].includes(object)) {
    const images = stored.flatMap((image) =>
      [...image.repoTags, ...image.repoDigests].map((name) => [
        name,
        'application/vnd.oci.image.index.v1+json',
        image.repoDigests[0]?.split('@')[1] ?? image.id,
        `${(image.sizeBytes / 1_048_576).toFixed(1)} MiB`,
        'linux/amd64',
        'io.cri-containerd.image=managed',
      ]),
    )
    return [['REF', 'TYPE', 'DIGEST', 'SIZE', 'PLATFORMS', 'LABELS'], ...images.sort()]
  }
  return undefined
}
