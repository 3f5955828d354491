import type { Pod } from '../../../api/generated/types.ts'
import { daemonSetOf, drainDecision } from '../../../api/machinery/drain-filters.ts'
import type { Flag } from '../../../api/machinery/flags/flag.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { objectKey, type OwnDecision } from '../../../api/machinery/component-record.ts'
import { isMirrorPod } from '../../../api/machinery/pod.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { StatusError } from '../../../api/machinery/status-error.ts'
import { CliError, usageError } from '../../common/cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import { deleteObject, listObjects, objectPath, patchObject, readObject, type Target } from '../resources/objects.ts'
import { requestJson } from '../resources/requests.ts'
import { visitInfos, type Info } from '../resources/visit.ts'
import { isMissing, uncaught, watchUntil } from '../resources/watch-until.ts'
import { dryRunFlag, dryRunOf, type DryRun } from '../settings.ts'
import { missingTypesText } from '../resources/selection.ts'
import { withMistake, wrongArguments } from '../../common/mistake.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { labelled } from '../../common/marks/labelled.ts'
import { nodeType } from '../../common/marks/meanings.ts'
import { joined } from '../../common/marks/printed.ts'
import { linkedName } from '../printing/output.ts'

const selectorFlag: Flag = {
  name: 'selector',
  short: 'l',
  type: 'string',
  help: 'Match by label, as in app=web, tier!=db or env in (dev,qa)',
}

export const cordonCommand: Command = {
  name: 'cordon',
  use: 'cordon NODE [options]',
  short: 'Stop scheduling new pods on a node',
  flags: [dryRunFlag, selectorFlag],
  run: (context) => cordonNodes(context, true),
}

export const uncordonCommand: Command = {
  name: 'uncordon',
  use: 'uncordon NODE [options]',
  short: 'Allow scheduling on a node again',
  flags: [dryRunFlag, selectorFlag],
  run: (context) => cordonNodes(context, false),
}

export const drainCommand: Command = {
  name: 'drain',
  use: 'drain NODE [options]',
  short: 'Cordon a node and evict its pods',
  flags: [
    dryRunFlag,
    selectorFlag,
    {
      name: 'chunk-size',
      type: 'int',
      default: '500',
      help: 'Objects per list request; 0 turns paging off',
    },
    {
      name: 'delete-emptydir-data',
      type: 'bool',
      help: 'Also evict pods with emptyDir volumes, losing that data',
    },
    {
      name: 'disable-eviction',
      type: 'bool',
      help: 'Delete pods instead of evicting them, which bypasses PodDisruptionBudgets',
    },
    { name: 'force', type: 'bool', help: 'Also evict pods that have no controller' },
    {
      name: 'grace-period',
      type: 'int',
      default: '-1',
      help: 'Grace period for termination, in seconds',
    },
    { name: 'ignore-daemonsets', type: 'bool', help: 'Leave DaemonSet pods in place' },
    { name: 'pod-selector', type: 'string', help: 'Evict only pods with these labels' },
    {
      name: 'skip-wait-for-delete-timeout',
      type: 'int',
      default: '0',
      help: 'Do not wait for pods terminating longer than this many seconds',
    },
    {
      name: 'timeout',
      type: 'duration',
      default: '0s',
      help: 'Time limit, such as 2m; 0 waits forever',
    },
  ],
  run: drain,
}

async function nodesOf(context: CommandContext): Promise<Info[]> {
  const { flags, args } = context
  if (args.length === 0 && !flags.changed('selector'))
    throw withMistake(usageError(context.path, `USAGE: ${context.path.split(' ')[1]} NODE [flags]`), wrongArguments)
  if (args.length > 0 && flags.text('selector'))
    throw usageError(context.path, 'cannot specify both a node name and a --selector option')
  if (args.length === 0 && !flags.text('selector')) throw withMistake(new CliError(missingTypesText), wrongArguments)
  const nodes: Info[] = []
  const words = args.length > 0 ? (args.some((arg) => arg.includes('/')) ? args : ['nodes', ...args]) : ['nodes']
  await visitInfos(context, words, { fetch: true, selector: flags.text('selector') }, (info) => void nodes.push(info))
  const other = nodes.find(({ resource }) => resource.kind !== 'Node')?.resource
  if (other)
    throw new CliError(
      `expected resource of type node, got "${other.group}/${other.version}, Resource=${other.plural}"`,
    )
  return nodes
}

function suffix(dryRun: DryRun): string {
  return dryRun === 'client' ? ' (dry run)' : dryRun === 'server' ? ' (server dry run)' : ''
}

async function cordonNodes(context: CommandContext, unschedulable: boolean): Promise<void> {
  const dryRun = dryRunOf(context)
  for (const node of await nodesOf(context)) await cordonNode(context, node, unschedulable, dryRun)
}

async function cordonNode(context: CommandContext, node: Info, unschedulable: boolean, dryRun: DryRun): Promise<void> {
  const is = (node.object as { spec?: { unschedulable?: boolean } }).spec?.unschedulable === true
  const word = unschedulable ? 'cordoned' : 'uncordoned'
  if (is === unschedulable) {
    report(context, node, `already ${word}${suffix(dryRun)}`)
    return
  }
  if (dryRun !== 'client')
    await patchObject(
      context,
      node,
      'strategic',
      { spec: { unschedulable: unschedulable ? true : null } },
      { dryRun: dryRun === 'server' },
    )
  report(context, node, `${word}${suffix(dryRun)}`)
}

/** Whether drain removes a pod, with the warning to print or the error that blocks the drain. */
type PodDeleteStatus = { readonly remove: boolean; readonly warning?: string; readonly error?: string }

/** Whether a pod has been terminating for longer than --skip-wait-for-delete-timeout. */
function isOverdue({ flags, factory, environment }: CommandContext, pod: KubeObject): boolean {
  const limitMs = flags.int('skip-wait-for-delete-timeout') * 1000
  return (
    limitMs > 0 && factory.serverTime(environment.now()) - Date.parse(pod.metadata?.deletionTimestamp ?? '') > limitMs
  )
}

const warningTexts = {
  daemonSet: 'ignoring DaemonSet-managed Pods',
  unreplicated: 'deleting Pods that declare no controller',
}
const errorTexts = {
  daemonSet: 'cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore)',
  localStorage: 'cannot delete Pods with local storage (use --delete-emptydir-data to override)',
  unreplicated: 'cannot delete Pods that declare no controller (use --force to override)',
}

async function podDeleteStatus(context: CommandContext, pod: Pod): Promise<PodDeleteStatus> {
  const { flags, factory } = context
  if (isOverdue(context, pod)) return { remove: false }
  const name = daemonSetOf(pod)
  let notFound = ''
  if (name !== undefined) {
    const resource = await factory.mapper().byKind('apps/v1', 'DaemonSet')
    try {
      await readObject(context, { resource, namespace: pod.metadata.namespace, name })
    } catch (error) {
      if (!isMissing(error)) return { remove: false, error: (error as Error).message }
      notFound = (error as Error).message
    }
  }
  const { action, filter } = drainDecision(pod, (flag) => flags.bool(flag), notFound === '')
  const remove = action === 'remove'
  if (filter === undefined || filter === 'mirror') return { remove }
  if (action === 'refuse') return { remove, error: filter === 'missingDaemonSet' ? notFound : errorTexts[filter] }
  // Upstream's last filter overwrites the warnings of the others.
  return filter === 'daemonSet' || filter === 'unreplicated' ? { remove, warning: warningTexts[filter] } : { remove }
}

function grouped(pods: readonly { readonly text: string; readonly name: string }[]): string[] {
  const groups = new Map<string, string[]>()
  for (const { text, name } of pods) groups.set(text, [...(groups.get(text) ?? []), name])
  return [...groups].sort(([a], [b]) => (a < b ? -1 : 1)).map(([text, names]) => `${text}: ${names.join(', ')}`)
}

const aggregate = (errors: readonly string[]): string => (errors.length === 1 ? errors[0]! : `[${errors.join(', ')}]`)

async function drain(context: CommandContext): Promise<void> {
  const { flags, streams } = context
  const dryRun = dryRunOf(context)
  const nodes = await nodesOf(context)
  const failed: { node: string; errors: string[] }[] = []
  const drained = new Set<string>()
  for (const node of nodes) await cordonNode(context, node, true, dryRun)
  for (const node of nodes) {
    const errors = await drainNode(context, node, dryRun)
    if (errors.length === 0) {
      drained.add(node.name)
      report(context, node, `drained${suffix(dryRun)}`)
      continue
    }
    failed.push({ node: node.name, errors })
    streams.err(
      ...labelled(
        `error: unable to drain node ${JSON.stringify(node.name)} due to error: ${aggregate(errors)}, continuing command...\n`,
      ),
    )
  }
  if (failed.length === 0) return
  streams.err(`There are pending nodes to be drained:\n${failed.map(({ node }) => ` ${node}\n`).join('')}`)
  const errors = failed.flatMap((failure) => failure.errors)
  throw withMistake(
    new CliError(errors.join('\n'), { prefixed: errors.length === 1 && flags.bool('disable-eviction') }),
    { reason: 'undrainable' },
  )
}

/** `pods` are those that the selector matched, and that were all skipped. */
function evictsNothing(node: string, pods: readonly Pod[], selector: string | undefined): OwnDecision {
  const kindOf = (pod: Pod): string =>
    isMirrorPod(pod) ? 'static pods' : daemonSetOf(pod) ? 'pods of DaemonSets' : 'pods that are already terminating'
  const found = pods.length > 0 ? `only ${proseList([...new Set(pods.map(kindOf))])}` : 'no pods'
  return {
    type: 'acts',
    object: objectKey('Node', node),
    saw: prose`node ${code(node)} has ${found}${selector ? prose` with ${code(selector)}` : ''}`,
    action: 'evicts nothing',
  }
}

async function drainNode(context: CommandContext, node: Info, dryRun: DryRun): Promise<string[]> {
  const { flags, factory, streams } = context
  const resource = await factory.mapper().byKind('v1', 'Pod')
  const pods = await listObjects<Pod>(context, resource, undefined, {
    fieldSelector: `spec.nodeName=${node.name}`,
    ...(flags.text('pod-selector') ? { labelSelector: flags.text('pod-selector') } : {}),
  })
  const checked: { pod: Pod; status: PodDeleteStatus; name: string }[] = []
  for (const pod of pods)
    checked.push({
      pod,
      status: await podDeleteStatus(context, pod),
      name: `${pod.metadata?.namespace}/${pod.metadata?.name}`,
    })
  const errors = grouped(checked.flatMap(({ status, name }) => (status.error ? [{ text: status.error, name }] : [])))
  if (errors.length > 0) return errors
  const warnings = grouped(
    checked.flatMap(({ status, name }) => (status.warning ? [{ text: status.warning, name }] : [])),
  )
  if (warnings.length > 0) streams.err(...labelled(`Warning: ${warnings.join('; ')}\n`))
  const toRemove = checked.filter(({ status }) => status.remove)
  if (!flags.bool('disable-eviction') || dryRun === 'client')
    for (const { name } of toRemove) streams.out(`evicting pod ${name}${suffix(dryRun)}\n`)
  if (dryRun === 'client') return []
  if (toRemove.length === 0 && dryRun === 'none')
    factory.connector.machine.decided?.(evictsNothing(node.name, pods, flags.text('pod-selector')))
  const outcomes = await Promise.all(
    toRemove.map(({ pod, name }) =>
      evict(context, { resource, namespace: pod.metadata?.namespace, name: pod.metadata?.name ?? '' }, pod, name),
    ),
  )
  const failures = outcomes.filter((outcome) => outcome !== undefined)
  const pending = toRemove.filter((_, at) => outcomes[at] !== undefined).map(({ pod }) => `pod/${pod.metadata.name}\n`)
  if (failures.length > 0)
    streams.err(
      `There are pending pods in node ${JSON.stringify(node.name)} when an error occurred: ${aggregate(failures)}\n${pending.join('')}`,
    )
  return failures
}

async function evict(context: CommandContext, target: Target, pod: Pod, name: string): Promise<string | undefined> {
  const { flags, streams, environment } = context
  const grace = flags.int('grace-period')
  const limitMs = flags.duration('timeout')
  const end = limitMs > 0 ? environment.now() + limitMs : Infinity
  const dryRun = dryRunOf(context) === 'server'
  const period = grace >= 0 ? { gracePeriodSeconds: grace } : {}
  const deleteOptions = { deleteOptions: { ...period, ...(dryRun ? { dryRun: ['All'] } : {}) } }
  const failure = `error when evicting pods/${JSON.stringify(target.name)} -n ${JSON.stringify(target.namespace)}`
  for (;;) {
    try {
      if (flags.bool('disable-eviction')) await deleteObject(context, target, { ...period, dryRun })
      else
        await requestJson(
          context,
          'POST',
          objectPath(target.resource, target.namespace, target.name, 'eviction'),
          {},
          {
            apiVersion: 'policy/v1',
            kind: 'Eviction',
            metadata: { name: target.name, namespace: target.namespace },
            ...deleteOptions,
          },
        )
      break
    } catch (error) {
      if (isMissing(error)) return undefined
      if (!(error instanceof StatusError) || error.reason !== 'TooManyRequests')
        return `${failure}: ${(error as Error).message}`
      streams.err(`${failure} (will retry after 5s): ${error.message}\n`)
      await environment.sleep(5_000)
      streams.out(`evicting pod ${name}\n`)
      if (environment.now() > end) return `${failure}: global timeout reached: ${flags.text('timeout')}`
    }
  }
  if (dryRun) return undefined
  // No watch event signals that a pod has become overdue, so check every second.
  const sliceMs = flags.int('skip-wait-for-delete-timeout') > 0 ? 1000 : Infinity
  let overdue = false
  let gone: boolean
  do {
    const waitMs = Math.max(Math.min(end - environment.now(), sliceMs), 1)
    gone = await watchUntil(
      context,
      target,
      waitMs,
      (object) => {
        if (object === undefined || object.metadata?.uid !== pod.metadata?.uid) return 'done'
        overdue = isOverdue(context, object)
        return overdue ? 'done' : 'continue'
      },
      uncaught,
    )
  } while (!gone && environment.now() < end)
  if (overdue) {
    const seconds = flags.int('skip-wait-for-delete-timeout')
    streams.out(`pod ${JSON.stringify(target.name)} has DeletionTimestamp older than ${seconds} seconds, skipping\n`)
    return undefined
  }
  if (!gone)
    return `error when waiting for pod ${JSON.stringify(target.name)} in namespace ${JSON.stringify(target.namespace)} to terminate: global timeout reached: ${flags.text('timeout')}`
  streams.out(`pod/${target.name} ${flags.bool('disable-eviction') ? 'deleted' : 'evicted'}\n`)
  return undefined
}

function report(context: CommandContext, { name }: { readonly name: string }, outcome: string): void {
  context.streams.out(...joined([linkedName(context, { ...nodeType, metadata: { name } }), ` ${outcome}\n`]))
}
