import { parseBool } from '../../../api/machinery/go-strconv.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { CliError, throwCollected } from '../../common/cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import { rawPath, sendRaw } from '../resources/raw.ts'
import { nameOf } from '../printing/output.ts'
import { deleteObject } from '../resources/objects.ts'
import { filenameFlags, missingTypesText } from '../resources/selection.ts'
import { filesGiven, visitInfos, type Info } from '../resources/visit.ts'
import { isMissing, untilDeleted } from '../resources/watch-until.ts'
import { dryRunFlag, dryRunOf } from '../settings.ts'
import { withSource } from '../status-error-text.ts'
import { StatusError } from '../../../api/machinery/status-error.ts'
import { unknownChoice, withMistake, wrongArguments } from '../../common/mistake.ts'
import { labelled } from '../../common/marks/labelled.ts'

export const deleteCommand: Command = {
  name: 'delete',
  suggestFor: ['rm'],
  use: 'delete ([-f FILENAME] | [-k DIRECTORY] | TYPE [(NAME | -l label | --all)]) [options]',
  short: 'Delete objects from the cluster',
  flags: [
    ...filenameFlags,
    dryRunFlag,
    { name: 'all', type: 'bool', help: 'Act on every object of these types in the namespace' },
    {
      name: 'all-namespaces',
      short: 'A',
      type: 'bool',
      help: 'Act on all namespaces',
    },
    {
      name: 'cascade',
      type: 'string',
      default: 'background',
      bare: 'background',
      help: 'How to delete dependents: background, foreground or orphan',
    },
    {
      name: 'field-selector',
      type: 'string',
      help: 'Match by field, as in status.phase=Running',
    },
    {
      name: 'force',
      type: 'bool',
      help: 'Delete immediately, without graceful termination',
    },
    {
      name: 'grace-period',
      type: 'int',
      default: '-1',
      help: 'Grace period for termination, in seconds',
    },
    { name: 'ignore-not-found', type: 'bool', help: 'Succeed even when the object is missing' },
    { name: 'interactive', short: 'i', type: 'bool', help: 'Ask before deleting' },
    {
      name: 'now',
      type: 'bool',
      help: 'Short for --grace-period=1',
    },
    {
      name: 'output',
      short: 'o',
      type: 'string',
      help: 'Use name to print only TYPE/NAME',
    },
    {
      name: 'raw',
      type: 'string',
      help: 'Send a DELETE to this API path',
    },
    {
      name: 'selector',
      short: 'l',
      type: 'string',
      help: 'Match by label, as in app=web, tier!=db or env in (dev,qa)',
    },
    {
      name: 'timeout',
      type: 'duration',
      default: '0s',
      help: 'How long to wait for deletion',
    },
    {
      name: 'wait',
      type: 'bool',
      default: 'true',
      help: 'Wait until the objects are deleted and their finalizers have run',
    },
  ],
  run,
}

/** Converts --cascade to a deletion propagation policy. */
export function propagationOf({ flags, streams }: CommandContext): string {
  const text = flags.text('cascade')
  const truth = parseBool(text)
  const policy = truth === undefined ? text : truth ? 'background' : 'orphan'
  if (!['background', 'foreground', 'orphan'].includes(policy))
    throw withMistake(
      new CliError(`invalid cascade value (${text}). Must be "background", "foreground", or "orphan"`),
      unknownChoice('--cascade', text, ['background', 'foreground', 'orphan']),
    )
  if (truth !== undefined)
    streams.err(
      ...labelled(
        `warning: --cascade=${text} is deprecated (boolean value) and can be replaced with --cascade=${policy}.\n`,
      ),
    )
  return policy[0]!.toUpperCase() + policy.slice(1)
}

async function run(context: CommandContext): Promise<void> {
  const { flags, args, streams, factory } = context
  const propagationPolicy = propagationOf(context)
  const dryRun = dryRunOf(context)
  const force = flags.bool('force')
  if (flags.text('raw')) return sendRaw(context, 'DELETE', rawPath(context, deleteCommand.flags!, ['filename']))
  if (args.length === 0 && !filesGiven(context)) throw withMistake(new CliError(missingTypesText), wrongArguments)
  const bySelector = flags.bool('all') || flags.text('selector') !== '' || flags.text('field-selector') !== ''
  let grace = flags.int('grace-period')
  if (flags.bool('now')) {
    if (grace !== -1) throw new CliError('--now and --grace-period cannot be specified together')
    grace = 1
  }
  if (grace === 0 && !force) grace = 1
  if (force && grace < 0) grace = 0
  if (flags.bool('all') && (flags.text('selector') || flags.text('field-selector')))
    throw new CliError("setting 'all' parameter but found a non empty selector. ")
  const output = flags.text('output')
  if (output !== '' && output !== 'name')
    throw new CliError(`unexpected -o output mode: ${output}. We only support '-o name'`)
  const ignoreNotFound = flags.changed('ignore-not-found') ? flags.bool('ignore-not-found') : bySelector
  const infos: Info[] = []
  const errors: unknown[] = []
  if (!filesGiven(context) && flags.bool('all') && (args.length > 1 || args[0]!.includes('/')))
    throw new CliError(
      args[0]!.includes('/')
        ? 'selectors and the all flag cannot be used when passing resource/name arguments'
        : 'name cannot be provided when a selector is specified',
    )
  if (force && grace > 0) throw new CliError('--force and --grace-period greater than 0 cannot be specified together')
  if (force && (bySelector || filesGiven(context) || args.length > 1 || args[0]!.includes('/')))
    streams.err(
      ...labelled(
        'Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.\n',
      ),
    )
  let warnedScope = flags.bool('all-namespaces')
  let found = 0
  const deleteOne = async (info: Info): Promise<void> => {
    if (factory.namespaceIsExplicit() && !info.resource.namespaced && !warnedScope) {
      warnedScope = true
      streams.err(...labelled('Warning: deleting cluster-scoped resources, not scoped to the provided namespace\n'))
    }
    found++
    let uid = info.object.metadata?.uid
    if (dryRun !== 'client') {
      try {
        const answer = (await deleteObject(context, info, {
          propagationPolicy,
          dryRun: dryRun === 'server',
          ...(grace >= 0 ? { gracePeriodSeconds: grace } : {}),
        })) as KubeObject & { details?: { uid?: string } }
        uid = answer.details?.uid ?? answer.metadata?.uid ?? uid
      } catch (error) {
        if (ignoreNotFound && isMissing(error)) return
        throw info.source === '' ? error : withSource(error, 'deleting', info.source)
      }
    }
    infos.push({
      ...info,
      object: { ...info.object, metadata: { ...info.object.metadata, ...(uid ? { uid } : {}) } } as Info['object'],
    })
    streams.out(
      deletedLine(
        context,
        info,
        grace === 0 && force,
        dryRun === 'client' ? ' (dry run)' : dryRun === 'server' ? ' (server dry run)' : '',
      ),
    )
  }
  const visits = {
    all: flags.bool('all'),
    selector: flags.text('selector'),
    fieldSelector: flags.text('field-selector'),
    allNamespaces: flags.bool('all-namespaces'),
    categories: true,
  }
  const toDelete: Info[] = []
  try {
    await visitInfos(context, args, visits, async (info) => {
      if (flags.bool('interactive')) toDelete.push(info)
      else await deleteOne(info)
    })
  } catch (error) {
    errors.push(...((error as { errors?: unknown[] }).errors ?? [error]))
  }
  if (flags.bool('interactive') && toDelete.length > 0) {
    streams.out(
      `You are about to delete the following ${toDelete.length} resource(s):\n${toDelete.map((info) => `${nameOf(info.object)}\n`).join('')}Do you want to continue? (y/N): `,
    )
    const answer = (await readLine(context)).trim().toLowerCase()
    if (answer !== 'y') {
      streams.out('deletion is cancelled\n')
      return
    }
    for (const info of toDelete) await deleteOne(info)
  }
  throwCollected(errors)
  if (found === 0) streams.out('No resources found\n')
  if (!flags.bool('wait') || dryRun !== 'none') return
  try {
    await untilDeleted(
      context,
      infos.filter(({ resource }) => resource.verbs.includes('watch')),
      flags.duration('timeout'),
    )
  } catch (error) {
    // The deletion has succeeded even if the user may not watch for it.
    if (!(error instanceof StatusError) || (error.reason !== 'Forbidden' && error.reason !== 'MethodNotAllowed'))
      throw error
  }
}

/** Reads one line of input, without waiting for end of file. */
function readLine({ streams }: CommandContext): Promise<string> {
  let text = ''
  let stop = (): void => {}
  return new Promise<string>((resolve) => {
    stop = streams.onInput(
      (bytes) => {
        text += new TextDecoder().decode(bytes)
        if (text.includes('\n')) resolve(text.split('\n')[0]!)
      },
      () => resolve(text),
    )
  }).finally(() => stop())
}

export function deletedLine(context: CommandContext, info: Info, forced = false, suffix = ''): string {
  const kind = info.resource.kind.toLowerCase()
  const type = info.resource.group === '' ? kind : `${kind}.${info.resource.group}`
  if (context.flags.text('output') === 'name') return `${type}/${info.name}\n`
  return `${type} "${info.name}" ${forced ? 'force deleted' : 'deleted'}${info.namespace ? ` from ${info.namespace} namespace` : ''}${suffix}\n`
}
