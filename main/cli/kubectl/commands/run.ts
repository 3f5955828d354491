import { objectKey } from '../../../api/machinery/component-record.ts'
import type { Pod } from '../../../api/generated/types.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { CliError, Interrupted, throwCollected, usageError } from '../../common/cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import { saveConfiguration } from '../last-applied.ts'
import { objectOutputFlags, operationPrinter } from '../printing/output.ts'
import { createObject, deleteObject } from '../resources/objects.ts'
import { filenameFlags } from '../resources/selection.ts'
import { dryRunFlag, dryRunOf, fieldManagerFlag, saveConfigFlag } from '../settings.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { parsePairs } from './set/pairs.ts'
import { inStructOrder } from '../typed.ts'
import { attachOrShowLog, isTerminated, isReadyOrTerminated, showLog, waitForPod } from '../pods/attach-when-running.ts'
import { overridden } from '../overrides.ts'
import { recorded, recordFlag } from '../record.ts'
import { propagationOf } from './delete.ts'
import { untilDeleted } from '../resources/watch-until.ts'
import { isImageName } from './debug/check-flags.ts'
import { missingFlag, unknownChoice, withMistake, wrongArguments, wrongForm } from '../../common/mistake.ts'
import { labelled } from '../../common/marks/labelled.ts'

const ignoredFilename = {
  since: '1.37',
  deprecated: 'it is ignored by kubectl run and will be removed in a future release',
} as const

/** `kubectl run` creates one pod, and attaches to it with -i or --attach. */
export const runCommand: Command = {
  name: 'run',
  use: 'run NAME --image=image [--env="key=value"] [--port=port] [--dry-run=server|client] [--overrides=inline-json] [--command] -- [COMMAND] [args...] [options]',
  short: 'Start a single pod from an image',
  long: 'Starts a single pod from an image.',
  flags: [
    ...objectOutputFlags,
    ...filenameFlags.map((flag) => (flag.name === 'filename' ? { ...flag, changes: [ignoredFilename] } : flag)),
    dryRunFlag,
    recordFlag,
    {
      name: 'attach',
      type: 'bool',
      help: 'Wait for the pod to run, then attach to it. The default with -i. With --restart=Never the exit code is that of the container.',
    },
    {
      name: 'cascade',
      type: 'string',
      default: 'background',
      bare: 'background',
      help: 'How to delete dependents: background, foreground or orphan',
    },
    {
      name: 'detach-keys',
      since: '1.36',
      type: 'string',
      default: 'ctrl-p,ctrl-q',
      help: 'Keys that detach from the container',
    },
    { name: 'force', type: 'bool', help: 'Delete immediately, without graceful termination' },
    {
      name: 'grace-period',
      type: 'int',
      default: '-1',
      help: "Grace period for termination, in seconds; a negative value uses the pod's own",
    },
    {
      name: 'leave-stdin-open',
      type: 'bool',
      help: "Keep the container's standard input open after the first attach ends",
    },
    { name: 'pod-running-timeout', type: 'duration', default: '1m0s', help: 'How long to wait for a running pod.' },
    { name: 'quiet', short: 'q', type: 'bool', help: "Hide kubectl's own messages" },
    { name: 'rm', type: 'bool', help: 'Delete the pod when the session ends' },
    { name: 'stdin', short: 'i', type: 'bool', help: 'Keep the standard input of the container open.' },
    {
      name: 'timeout',
      type: 'duration',
      default: '0s',
      help: 'How long to wait for deletion; 0 waits forever',
    },
    { name: 'tty', short: 't', type: 'bool', help: 'Allocate a terminal (TTY) for the container' },
    { name: 'wait', type: 'bool', help: 'Wait until the objects are deleted and their finalizers have run' },
    fieldManagerFlag('kubectl-run'),
    saveConfigFlag,
    { name: 'annotations', type: 'array', help: 'Pod annotations as KEY=VALUE' },
    {
      name: 'command',
      type: 'bool',
      help: 'Use the arguments in place of the image entrypoint',
    },
    { name: 'env', type: 'array', help: 'Environment variable as NAME=VALUE' },
    {
      name: 'expose',
      type: 'bool',
      help: 'Also create a ClusterIP Service for the pod; requires --port',
    },
    { name: 'image', type: 'string', required: true, help: 'Container image to run' },
    {
      name: 'image-pull-policy',
      type: 'string',
      help: 'Image pull policy: Always, IfNotPresent or Never',
    },
    {
      name: 'labels',
      short: 'l',
      type: 'string',
      help: 'Pod labels, as in app=web,tier=front',
    },
    {
      name: 'override-type',
      type: 'string',
      default: 'merge',
      help: 'How --overrides is merged: json, merge, or strategic.',
    },
    { name: 'overrides', type: 'string', help: 'JSON to merge into the new object' },
    { name: 'port', type: 'string', help: 'Port to declare on the container' },
    { name: 'privileged', type: 'bool', help: 'Make the container privileged' },
    {
      name: 'restart',
      type: 'string',
      default: 'Always',
      help: 'Restart policy: Always, OnFailure or Never',
    },
  ],
  run,
}

async function run(context: CommandContext): Promise<void> {
  const { flags, args, factory } = context
  if (args.length === 0) throw withMistake(usageError(context.path, 'NAME is required for run'), wrongArguments)
  const image = flags.text('image')
  if (image === '') throw withMistake(new CliError('--image is required'), missingFlag('image'))
  if (!isImageName(image)) throw new CliError(`Invalid image name ${quote(image)}: invalid reference format`)
  const valid = (values: string): string =>
    context.factory.has('runListsValidValues') ? `, valid values are: ${values}` : ''
  if (!['', 'Always', 'IfNotPresent', 'Never'].includes(flags.text('image-pull-policy')))
    throw withMistake(
      usageError(
        context.path,
        `invalid image pull policy: ${flags.text('image-pull-policy')}${valid('Always, IfNotPresent, Never')}`,
      ),
      unknownChoice('--image-pull-policy', flags.text('image-pull-policy'), ['Always', 'IfNotPresent', 'Never']),
    )
  const name = args[0]!
  const extra = args.slice(1)
  if (flags.text('restart') && !['Always', 'OnFailure', 'Never'].includes(flags.text('restart')))
    throw withMistake(
      usageError(context.path, `invalid restart policy: ${flags.text('restart')}${valid('Always, OnFailure, Never')}`),
      unknownChoice('--restart', flags.text('restart'), ['Always', 'OnFailure', 'Never']),
    )
  const input = flags.bool('stdin')
  if (flags.bool('tty') && !input)
    throw withMistake(usageError(context.path, '-i/--stdin is required for containers with -t/--tty=true'), {
      reason: 'lone-flag',
      flag: '-t',
      needs: '-i',
    })
  const attach = flags.changed('attach') ? flags.bool('attach') : input
  if (flags.bool('rm') && !attach)
    throw withMistake(usageError(context.path, '--rm should only be used for attached containers'), {
      reason: 'lone-flag',
      flag: '--rm',
      needs: '-it',
    })
  const dryRun = dryRunOf(context)
  if (attach && dryRun !== 'none')
    throw usageError(
      context.path,
      "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
    )
  const port = flags.text('port')
  if (flags.bool('expose') && port === '')
    throw withMistake(usageError(context.path, '--port must be set when exposing a service'), missingFlag('port'))
  if (port !== '' && !/^\d+$/.test(port)) throw new CliError(`strconv.ParseInt: parsing ${quote(port)}: invalid syntax`)
  const labels = flags.text('labels') ? parsePairs(flags.text('labels').split(',')) : { run: name }
  const annotations = flags.list('annotations').length > 0 ? parsePairs(flags.list('annotations')) : undefined
  const env = flags.list('env').map((pair) => {
    const at = pair.indexOf('=')
    if (at <= 0) throw withMistake(new CliError(`invalid env: ${pair}`), wrongForm(pair, 'KEY=VALUE'))
    return { name: pair.slice(0, at), value: pair.slice(at + 1) }
  })
  const container = {
    name,
    image,
    ...(extra.length > 0 && flags.bool('command') ? { command: extra } : {}),
    ...(extra.length > 0 && !flags.bool('command') ? { args: extra } : {}),
    ...(port ? { ports: [{ containerPort: Number(port) }] } : {}),
    ...(env.length > 0 ? { env } : {}),
    resources: {},
    ...(flags.text('image-pull-policy') ? { imagePullPolicy: flags.text('image-pull-policy') } : {}),
    ...(input ? { stdin: true, ...(flags.bool('leave-stdin-open') ? {} : { stdinOnce: true }) } : {}),
    ...(flags.bool('tty') ? { tty: true } : {}),
    ...(flags.bool('privileged') ? { securityContext: { privileged: true } } : {}),
  }
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels, ...(annotations ? { annotations } : {}) },
    spec: { containers: [container], restartPolicy: flags.text('restart') || 'Always', dnsPolicy: 'ClusterFirst' },
    status: {},
  } as unknown as KubeObject
  const print = operationPrinter(context, 'created', dryRun)
  const settings = { dryRun: dryRun === 'server', fieldManager: flags.text('field-manager') }
  const created: KubeObject[] = []
  const make = async (object: KubeObject): Promise<KubeObject> => {
    const named = factory.namespaceIsExplicit()
      ? { ...object, metadata: { ...object.metadata, namespace: factory.namespace() } }
      : object
    const wanted = object.kind === 'Pod' ? await overridden(context, named as KubeObject) : (named as KubeObject)
    if (dryRun === 'client') return inStructOrder(recorded(context, wanted))
    const made = saveConfiguration(recorded(context, wanted), flags.bool('save-config'))
    const answer = await createObject(
      context,
      await factory.mapper().byKind('v1', made.kind!),
      factory.namespace(),
      made,
      settings,
    )
    created.push(answer)
    return inStructOrder(answer)
  }
  // The pod is created first and printed last.
  const madePod = await make(pod)
  const errors: unknown[] = []
  if (flags.bool('expose')) {
    const service = {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: { ports: [{ protocol: 'TCP', port: Number(port), targetPort: Number(port) }], selector: labels },
      status: { loadBalancer: {} },
    }
    await make(service as unknown as KubeObject).then(print, (error: unknown) => errors.push(error))
  }
  if (!attach) print(madePod)
  else {
    // As upstream, --rm also follows a failure, but not Ctrl-C, and hides its own errors.
    const failure = await runAttached(context, created[0]!).catch((error: Error) => error)
    if (flags.bool('rm') && !(failure instanceof Interrupted)) await remove(context, created).catch(() => {})
    if (failure) throw failure
  }
  throwCollected(errors)
}

/** Attaches to the new pod. Throws with the container's exit code if it fails. */
async function runAttached(context: CommandContext, { metadata }: KubeObject): Promise<void> {
  const { flags, streams, factory } = context
  const { name, namespace = factory.namespace() } = metadata
  const until = (condition: (pod: Pod) => boolean): Promise<Pod> =>
    waitForPod(context, namespace, name, flags.duration('pod-running-timeout'), condition)
  const started = await until(isReadyOrTerminated)
  let shownUntil: string | undefined
  if (!isTerminated(started) && factory.has('runShowsLogBeforeAttach'))
    try {
      await showLog(context, started)
      // The API takes whole seconds, so a failed attach still repeats the lines of this second, as upstream does.
      if (factory.has('runSkipsShownLog'))
        shownUntil = new Date(context.environment.now()).toISOString().replace(/\.\d+Z$/, 'Z')
    } catch (error) {
      streams.err(...labelled(`warning: couldn't fetch pre-attach logs: ${(error as Error).message}\n`))
    }
  const options = {
    container: '',
    input: flags.bool('stdin'),
    terminal: flags.bool('tty'),
    quiet: flags.bool('quiet'),
    detachKeys: flags.text('detach-keys'),
    commandPath: 'kubectl attach',
  }
  await attachOrShowLog(context, started, isTerminated(started), options, shownUntil)
  const restart = flags.text('restart')
  if (flags.bool('leave-stdin-open') || !['Never', 'OnFailure'].includes(restart)) return
  const { status } = await until(restart === 'Never' ? isTerminated : (pod) => pod.status?.phase === 'Succeeded')
  if (status?.phase !== 'Failed') return
  const terminated = status.containerStatuses?.[0]?.state?.terminated
  if (!terminated || terminated.exitCode === 0)
    throw new CliError(`pod ${namespace}/${name} failed with unknown exit code`)
  throw new CliError(`pod ${namespace}/${name} terminated (${terminated.reason ?? ''})\n${terminated.message ?? ''}`, {
    exitCode: terminated.exitCode,
    prefixed: false,
  })
}

/** Implements --rm. */
async function remove(context: CommandContext, created: readonly KubeObject[]): Promise<void> {
  const { flags, streams, factory } = context
  const grace = flags.int('grace-period')
  for (const object of created) {
    const { name, namespace = factory.namespace() } = object.metadata
    const target = { resource: await factory.mapper().byKind('v1', object.kind!), namespace, name, object }
    factory.connector.machine.decided?.({
      type: 'acts',
      object: objectKey(object.kind!, `${namespace}/${name}`),
      saw: 'the session has ended, and `--rm` is set',
      action: prose`removes ${object.kind} ${code(name)}`,
    })
    await deleteObject(context, target, {
      propagationPolicy: propagationOf(context),
      ...(grace >= 0 ? { gracePeriodSeconds: grace } : {}),
    })
    if (flags.bool('wait')) await untilDeleted(context, [target], flags.duration('timeout'))
    if (!flags.bool('quiet'))
      streams.out(`${object.kind!.toLowerCase()} ${JSON.stringify(name)} deleted from ${namespace} namespace\n`)
  }
}
