import type { Flag } from '../../../../api/machinery/flags/flag.ts'
import type { KubeObject } from '../../../../api/machinery/object.ts'
import { CliError } from '../../../common/cli-error.ts'
import type { Command, CommandContext } from '../../command.ts'
import { lastAppliedAnnotation } from '../../last-applied.ts'
import { nameOf, objectFormats, objectOutputFlags, objectPrinter, operationPrinter } from '../../printing/output.ts'
import { typeName } from '../../../common/connection/mapper.ts'
import { patchObject } from '../../resources/objects.ts'
import { filenameFlags } from '../../resources/selection.ts'
import { filesGiven, visitInfos, type Info } from '../../resources/visit.ts'
import { watchUntil } from '../../resources/watch-until.ts'
import { dryRunFlag, dryRunOf, fieldManagerFlag } from '../../settings.ts'
import { isCurrent, storedRevisions, storedRollback } from './controller-revisions.ts'
import {
  historyTable,
  revisionAnnotation,
  revisionsOf,
  rollbackRevision,
  sameTemplate,
  withoutHash,
  type Revision,
} from './history.ts'
import { rolloutStatus, type Workload } from './status.ts'
import { withMistake, wrongArguments } from '../../../common/mistake.ts'
import { labelled } from '../../../common/marks/labelled.ts'

const selectorFlag: Flag = {
  name: 'selector',
  short: 'l',
  type: 'string',
  help: 'Match by label, as in app=web, tier!=db or env in (dev,qa)',
}
const shared: readonly Flag[] = [...objectOutputFlags, ...filenameFlags, selectorFlag]

async function visit(context: CommandContext, act: (info: Info) => Promise<void>): Promise<void> {
  if (context.args.length === 0 && !filesGiven(context))
    throw withMistake(new CliError('required resource not specified'), wrongArguments)
  const { flags, args } = context
  const all = args.length === 1 && !args[0]!.includes('/') && !flags.text('selector')
  await visitInfos(context, args, { fetch: true, latest: true, selector: flags.text('selector'), all }, act)
}

/** `visit` for a command with --revision, which is validated before any request. */
async function visitRevision(
  context: CommandContext,
  act: (info: Info, revision: number) => Promise<void>,
): Promise<void> {
  const revision = context.flags.int('revision')
  if (revision < 0) throw new CliError(`revision must be a positive integer: ${revision}`)
  await visit(context, (info) => act(info, revision))
}

const status: Command = {
  name: 'status',
  use: 'rollout status (TYPE NAME | TYPE/NAME) [flags] [options]',
  short: 'Follow the progress of a rollout',
  flags: [
    ...filenameFlags,
    selectorFlag,
    {
      name: 'revision',
      type: 'int',
      default: '0',
      help: 'Revision to follow; 0 is the newest',
    },
    {
      name: 'timeout',
      type: 'duration',
      default: '0s',
      help: 'Time limit, such as 2m; 0 waits forever',
    },
    {
      name: 'watch',
      short: 'w',
      type: 'bool',
      default: 'true',
      help: 'Wait for the rollout to finish',
    },
  ],
  run: (context) =>
    visitRevision(context, async (info, revision) => {
      const { flags, streams } = context
      rolloutStatus(info.object as Workload, revision)
      const finished = await watchUntil(context, info, flags.duration('timeout'), (object, type) => {
        if (!object) {
          if (type === 'DELETED') throw new CliError('object has been deleted')
          return 'continue'
        }
        const { text, done } = rolloutStatus(object as Workload, revision)
        streams.out(text)
        return done || !flags.bool('watch') ? 'done' : 'continue'
      })
      if (!finished) throw withMistake(new CliError('timed out waiting for the condition'), { reason: 'timeout' })
    }),
}

const history: Command = {
  name: 'history',
  use: 'rollout history (TYPE NAME | TYPE/NAME) [flags] [options]',
  short: 'List the revisions of a workload',
  flags: [
    ...shared,
    {
      name: 'revision',
      type: 'int',
      default: '0',
      help: 'Show the pod template of this revision',
    },
  ],
  run: (context) =>
    visitRevision(context, async (info, revision) => {
      const { flags, streams } = context
      const revisions = await historyOf(context, info, 'history viewer', 'history')
      const print = objectPrinter(context, objectFormats)
      if (print && flags.text('output') !== '') {
        if (revision > 0 && !revisions.some(({ number }) => number === revision))
          throw new CliError('unable to find the specified revision')
        for (const { number, object, shown = object } of revisions)
          if (revision === 0 || number === revision) streams.out(...print(shown))
        return
      }
      if (print) return streams.out(...print(info.object))
      if (revision === 0) {
        streams.out(`${nameOf(info.object)} \n${historyTable(revisions)}\n`)
        return
      }
      const found = revisions.find(({ number }) => number === revision)
      if (!found) throw new CliError(`unable to find the specified revision`)
      const { podTemplateText } = await import('../../printing/pod-template.ts')
      streams.out(
        `${nameOf(info.object)} with revision #${revision}\n${podTemplateText(found.template, found.object.metadata?.annotations)}\n`,
      )
    }),
}

/** Returns a workload's revisions. For unsupported kinds, throws upstream's error, which names `tool`. */
async function historyOf(context: CommandContext, info: Info, tool: string, short: string): Promise<Revision[]> {
  if (info.resource.kind === 'Deployment') return revisionsOf(context, info)
  if (info.resource.kind === 'DaemonSet' || info.resource.kind === 'StatefulSet') return storedRevisions(context, info)
  throw unsupported(info, tool, short)
}

/** Upstream's error message depends on whether its kind visitor knows the kind. */
function unsupported({ resource }: Info, tool: string, short: string): CliError {
  const visited = ['Pod', 'ReplicaSet', 'ReplicationController', 'Job', 'CronJob', 'DaemonSet', 'StatefulSet'].includes(
    resource.kind,
  )
  return withMistake(
    new CliError(
      visited
        ? `no ${tool} has been implemented for ${JSON.stringify(resource.kind)}`
        : `error retrieving ${short} for ${JSON.stringify(resource.kind)}, no visitor method exists for {${resource.group} ${resource.kind}}`,
    ),
    { reason: 'unsupported-kind', kind: resource.kind },
  )
}

/** Builds an error in the format of set.CalculatePatch, such as `deployments.apps "x" is already paused`. */
function objectError(info: Info, words: string): CliError {
  return new CliError(`${typeName(info.resource)} ${JSON.stringify(info.name)} ${words}`)
}

function setPaused(name: 'pause' | 'resume', short: string): Command {
  const paused = name === 'pause'
  return {
    name,
    use: `rollout ${name} RESOURCE [options]`,
    short,
    flags: [...shared, fieldManagerFlag('kubectl-rollout')],
    run: (context) =>
      visit(context, async (info) => {
        if (info.resource.kind !== 'Deployment')
          throw withMistake(objectError(info, paused ? 'pausing is not supported' : 'resuming is not supported'), {
            reason: 'unsupported-kind',
            kind: info.resource.kind,
          })
        const is = (info.object as Workload).spec?.paused === true
        if (is === paused) throw objectError(info, paused ? 'is already paused' : 'is not paused')
        const object = await patchObject(
          context,
          info,
          'strategic',
          { spec: { paused: paused ? true : null } },
          { fieldManager: context.flags.text('field-manager') },
        )
        operationPrinter(context, paused ? 'paused' : 'resumed')(object)
      }),
  }
}

const restart: Command = {
  name: 'restart',
  use: 'rollout restart RESOURCE [options]',
  short: 'Restart a workload by replacing its pods',
  flags: [...shared, fieldManagerFlag('kubectl-rollout')],
  run: (context) =>
    visit(context, async (info) => {
      const { environment, flags } = context
      if (!['Deployment', 'DaemonSet', 'StatefulSet'].includes(info.resource.kind))
        throw withMistake(objectError(info, 'restarting is not supported'), {
          reason: 'unsupported-kind',
          kind: info.resource.kind,
        })
      if ((info.object as Workload).spec?.paused)
        throw withMistake(objectError(info, "can't restart paused deployment (run rollout resume first)"), {
          reason: 'paused',
          name: info.name,
        })
      const now = new Date(environment.now()).toISOString().replace(/\.\d+Z$/, 'Z')
      const template = (
        info.object as { spec?: { template?: { metadata?: { annotations?: Record<string, string> } } } }
      ).spec?.template
      if (template?.metadata?.annotations?.['kubectl.kubernetes.io/restartedAt'] === now)
        throw new CliError(
          `failed to create patch for ${info.name}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
        )
      const patch = { spec: { template: { metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': now } } } } }
      operationPrinter(
        context,
        'restarted',
      )(await patchObject(context, info, 'strategic', patch, { fieldManager: flags.text('field-manager') }))
    }),
}

const skippedAnnotations = [
  lastAppliedAnnotation,
  revisionAnnotation,
  'deployment.kubernetes.io/revision-history',
  'deployment.kubernetes.io/desired-replicas',
  'deployment.kubernetes.io/max-replicas',
  'deprecated.deployment.rollback.to',
]

const undo: Command = {
  name: 'undo',
  use: 'rollout undo (TYPE NAME | TYPE/NAME) [flags] [options]',
  short: 'Roll back to an earlier revision',
  flags: [
    ...shared,
    dryRunFlag,
    {
      name: 'to-revision',
      type: 'int',
      default: '0',
      help: 'Revision to restore; 0 is the previous one',
    },
  ],
  run: (context) =>
    visit(context, async (info) => {
      const { flags, streams } = context
      const dryRun = dryRunOf(context)
      if (!['Deployment', 'DaemonSet', 'StatefulSet'].includes(info.resource.kind))
        throw unsupported(info, 'rollbacker', 'rollbacker')
      if (info.object.metadata?.annotations?.[lastAppliedAnnotation] !== undefined) {
        streams.err(
          ...labelled(
            `Warning: resource ${info.resource.plural}/${info.name} was previously managed with 'kubectl apply'. Rolling back will not update the ${lastAppliedAnnotation} annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead.\n`,
          ),
        )
      }
      if (info.resource.kind !== 'Deployment') return undoStored(context, info)
      const deployment = info.object as Workload
      if (flags.int('to-revision') < 0)
        throw new CliError(`revision must be a positive integer: ${flags.int('to-revision')}`)
      const target = rollbackRevision(await revisionsOf(context, info), flags.int('to-revision'), info.name)
      if (dryRun === 'client') {
        const { podTemplateText } = await import('../../printing/pod-template.ts')
        return operationPrinter(context, podTemplateText(target.template, undefined), dryRun)(info.object)
      }
      if (deployment.spec?.paused)
        throw withMistake(
          new CliError(
            "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
          ),
          { reason: 'paused', name: info.name },
        )
      if (sameTemplate(target.template, deployment.spec?.template ?? {}))
        return operationPrinter(
          context,
          `skipped rollback (current template already matches revision ${flags.int('to-revision')})`,
          dryRun,
        )(info.object)
      const own = info.object.metadata?.annotations ?? {}
      const annotations = {
        ...Object.fromEntries(skippedAnnotations.filter((key) => own[key] !== undefined).map((key) => [key, own[key]])),
        ...Object.fromEntries(
          Object.entries(target.object.metadata?.annotations ?? {}).filter(
            ([key]) => !skippedAnnotations.includes(key),
          ),
        ),
      }
      const patch = [
        { op: 'replace', path: '/spec/template', value: withoutHash(target.template) },
        { op: 'replace', path: '/metadata/annotations', value: annotations },
      ]
      const object: KubeObject = await patchObject(context, info, 'json', patch, { dryRun: dryRun === 'server' })
      operationPrinter(context, 'rolled back', dryRun)(object)
    }),
}

/** Rolls back a DaemonSet or StatefulSet by applying the patch stored in its ControllerRevision. */
async function undoStored(context: CommandContext, info: Info): Promise<void> {
  const { flags } = context
  const dryRun = dryRunOf(context)
  const to = flags.int('to-revision')
  if (to < 0) throw new CliError(`unable to find specified revision ${to} in history`)
  const target = storedRollback(await storedRevisions(context, info), to)
  if (dryRun === 'client') {
    const { podTemplateText } = await import('../../printing/pod-template.ts')
    return operationPrinter(
      context,
      `will roll back to ${podTemplateText(target.template, undefined)}`,
      dryRun,
    )(info.object)
  }
  if (isCurrent(info, target))
    return operationPrinter(
      context,
      `skipped rollback (current template already matches revision ${to})`,
      dryRun,
    )(info.object)
  const object: KubeObject = await patchObject(context, info, 'strategic', target.patch, {
    dryRun: dryRun === 'server',
  })
  operationPrinter(context, 'rolled back', dryRun)(object)
}

export const rolloutCommand: Command = {
  name: 'rollout',
  use: 'rollout SUBCOMMAND [options]',
  short: 'Follow, pause, restart or undo rollouts',
  helpOnOutput: true,
  long: 'Manages the rollouts of Deployments, DaemonSets and StatefulSets.',
  subcommands: [
    history,
    setPaused('pause', 'Pause rollouts of a Deployment'),
    restart,
    setPaused('resume', 'Resume rollouts of a paused Deployment'),
    status,
    undo,
  ],
}
