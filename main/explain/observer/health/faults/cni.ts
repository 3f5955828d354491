/** A node's CNI file that keeps pods from starting, or from being reached. */
import type { ShellCommand } from '../../../../../preload/contract/finding.ts'
import type { ObjectFailure } from '../../../../../preload/contract/object-failure.ts'
import type { Pod } from '../../../../api/generated/types.ts'
import { podKind } from '../../../../api/kinds/core/pod/pod.ts'
import { isInNetwork } from '../../../../api/machinery/ip.ts'
import { nearestName } from '../../../../api/machinery/nearest-name.ts'
import { cniPlugins } from '../../../../node/cni.ts'
import {
  checkCniPlugins,
  defaultCniPaths,
  hasOwnRanges,
  isCniFile,
  parseCniPlugins,
} from '../../../../node/runtime/cni-configuration.ts'
import { readLocalNetwork } from '../../../../node/runtime/cni-host-local.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'
import { timeOf } from '../facts/cluster.ts'
import { onNode } from '../facts/commands.ts'
import { findFile, namesIn, readFile } from '../facts/files.ts'
import { nodeObjectOf, type PlacedInstance } from '../facts/instances.ts'
import { nodeFile, type Source } from '../facts/sources.ts'
import { code, degraded, quoting, step, type Fault, type HealthContext, type Quote } from './fault.ts'
import { findSetting, placesIn, suggestion, titleOf } from './places.ts'

interface Flaw {
  /** Completes a sentence about the file. */
  readonly why: Prose
  /** The value in the file that is at fault. */
  readonly value?: string | undefined
  /** A plugin that the node lacks, although its name is right. */
  readonly missing?: string | undefined
}

/** How a node's pod network has been seen to fail. */
interface Sign {
  readonly since: number
  /** The plugin's error. Without one, pods start, and calls find no route. */
  readonly error?: string | undefined
}

const signsOf = new WeakMap<HealthContext, ReadonlyMap<string, Sign>>()

/** By node. Only these nodes' files are read, so a large lab costs nothing. */
function findSigns({ cluster, now }: HealthContext): Map<string, Sign> {
  const { calls, failures } = cluster.evidence()
  const signs = new Map<string, Sign>()
  for (const { caller, failure, since, expiresAt } of calls) {
    if (failure.type !== 'connection' || failure.obstacle.type !== 'no-route' || expiresAt < now) continue
    for (const name of [caller.type === 'pod' ? caller.pod : undefined, failure.target]) {
      const node = name && cluster.objects.get<Pod>(podKind, name.namespace, name.name)?.spec?.nodeName
      if (node) signs.set(node, { since })
    }
  }
  const errors = new Map(
    failures
      .filter((each): each is ObjectFailure<'setup'> => each.stage === 'setup')
      .flatMap(({ subject, failure }) =>
        failure.reason === 'network' && failure.error ? [[subject, failure.error]] : [],
      ),
  )
  for (const { metadata, spec, status } of errors.size > 0 ? cluster.objects.list<Pod>(podKind) : []) {
    const error = errors.get(metadata.uid ?? '')
    const sandbox = status?.conditions?.find(({ type }) => type === 'PodReadyToStartContainers')
    if (error && sandbox?.status === 'False' && !metadata.deletionTimestamp)
      signs.set(spec?.nodeName ?? '', { since: timeOf(sandbox.lastTransitionTime), error })
  }
  return signs
}

const podCidrsOf = ({ cluster }: HealthContext, { node }: PlacedInstance): readonly string[] =>
  nodeObjectOf(cluster, node)?.spec?.podCIDRs ?? []

/** Judges a version of the file with the runtime's own checks. */
function flawIn(context: HealthContext, instance: PlacedInstance, name: string, text: string): Flaw | undefined {
  const setting = findSetting(context, instance, 'cni.bin_dir', 'cni.bin_dirs', 'plugin_dirs')
  const binDirs = setting?.value.match(/\/[^'",\]]*/g) ?? defaultCniPaths.binDirs
  try {
    const plugins = parseCniPlugins(name, text)
    checkCniPlugins(plugins, binDirs, (path) => findFile(instance.node, path)?.kind === 'file')
    const own = plugins.find((plugin) => hasOwnRanges(plugin, { builtIn: !context.cluster.isBare }))
    if (!own) return undefined
    const { rangeSets, isGateway, routes } = readLocalNetwork({ ...own })
    const cidrs = podCidrsOf(context, instance)
    const stray = rangeSets
      .flat()
      .find(({ subnet }) => !cidrs.some((cidr) => isInNetwork(subnet.split('/')[0] ?? '', cidr)))
    if (stray && cidrs.length > 0)
      return {
        value: stray.subnet,
        why: prose`, but the node’s pod CIDR is ${code(cidrs.join(', '))}. So other nodes have no route to this node’s pods.`,
      }
    if (!isGateway)
      return { why: prose` does not set ${code('isGateway')} to ${code('true')}, so its pods have no gateway.` }
    const hasDefault = routes.some((route) => route.endsWith('/0'))
    return hasDefault ? undefined : { why: ' gives its pods no default route.' }
  } catch (error) {
    const { message } = error as Error
    const [, plugin, other] =
      /^failed to find plugin "(.*?)"|(?:address: |Network |Range\w+ )(\S*\d\S*)/.exec(message) ?? []
    if (plugin === undefined)
      return { value: other, why: prose`${other ? ', which' : ''} is not valid: ${code(message)}` }
    const near = cniPlugins.includes(plugin) ? undefined : nearestName(plugin, namesIn(instance.node, binDirs[0] ?? ''))
    const missing = cniPlugins.includes(plugin) ? `${binDirs[0]}/${plugin}` : undefined
    return {
      value: plugin,
      missing,
      why: prose`, but ${code(binDirs.join(', '))} has no such plugin.${suggestion(near)}`,
    }
  }
}

/** Pods keep their addresses and routes, so those that started since an edit have to be replaced. */
function replacingPods(
  { cluster }: HealthContext,
  { node }: PlacedInstance,
  editedAt: number,
): ShellCommand[] | undefined {
  const pods = cluster.objects
    .list<Pod>(podKind)
    .filter(({ spec, status }) => spec?.nodeName === node.spec.name && !spec.hostNetwork && status?.podIP)
    .filter(
      ({ metadata, status }) => status?.phase === 'Running' && timeOf(metadata.creationTimestamp) + 1_000 > editedAt,
    )
  if (pods.some(({ metadata }) => !metadata.ownerReferences?.length)) return undefined
  return pods.map(({ metadata }) => ({
    words: ['kubectl', 'delete', 'pod', metadata.name, '-n', metadata.namespace ?? ''],
  }))
}

/** The flaw in the file that the runtime reads. `sign.error` stands in for one that only the node's state shows. */
export function cniFileFault(context: HealthContext, instance: PlacedInstance, sign: Sign): Fault | undefined {
  const { node } = instance
  const folder = findSetting(context, instance, 'cni.conf_dir', 'network_dir')?.value || defaultCniPaths.confDir
  const name = namesIn(node, folder).find(isCniFile)
  if (name === undefined) return undefined
  const path = `${folder}/${name}`
  const source: Source = { role: 'other', target: nodeFile(node, path), text: readFile(node, path) }
  const flaw = flawIn(context, instance, name, source.text ?? '')
  if (!flaw && !sign.error) return undefined
  const next = step('Read the CNI configuration', onNode(node, 'cat', path))
  const fault = (cause: Prose | Quote): Fault => ({
    ...degraded('no-pod-network', sign.since, cause, next, 'has no working pod network'),
    extent: 'partial',
    isError: true,
    reread: (editedAt) => replacingPods(context, instance, editedAt),
  })
  if (!flaw)
    return {
      ...fault(quoting(prose`The CNI plugin on ${code(node.spec.name)} fails`, sign.error)),
      suspects: [{ target: source.target }],
      checked: ['the CNI configuration is valid', 'the plugins that it names are installed'],
    }
  const [place] = placesIn(source, ({ value }) => value === flaw.value)
  const says =
    place?.says ?? prose`${titleOf(source)}${flaw.value === undefined ? '' : prose` needs ${code(flaw.value)}`}`
  const suspect = place?.suspect ?? { target: source.target }
  return {
    ...fault(prose`${says}${flaw.why}`),
    suspects: flaw.missing ? [{ target: nodeFile(node, flaw.missing) }, suspect] : [suspect],
    isSound: (text) => !flawIn(context, instance, name, text),
  }
}

/** For a node that is Ready, and whose pods have been seen to lack a network. */
export function failingCniFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  if (!signsOf.has(context)) signsOf.set(context, findSigns(context))
  const sign = signsOf.get(context)?.get(instance.node.spec.name)
  // Where the user sets up the routes, any range may be right.
  return sign && (sign.error || !context.cluster.isByHand) ? cniFileFault(context, instance, sign) : undefined
}
