import { definitionOf } from '../../../common/built-in-schema.ts'
import type { Flag } from '../../../../api/machinery/flags/flag.ts'
import type { Container, Node, Pod } from '../../../../api/generated/types.ts'
import { isObject, type JsonObject } from '../../../../api/machinery/json-value.ts'
import type { KubeObject } from '../../../../api/machinery/object.ts'
import { CliError } from '../../../common/cli-error.ts'
import type { Command, CommandContext } from '../../command.ts'
import { attachOrShowLog, containerStatus, waitForPod } from '../../pods/attach-when-running.ts'
import { compactJson } from '../../printing/go-json.ts'
import { createObject, deleteObject, patchObject } from '../../resources/objects.ts'
import { collectInfos, filesGiven, type Info } from '../../resources/visit.ts'
import { namedObject } from '../../pods/choose-pod.ts'
import { checkDebugFlags } from './check-flags.ts'
import { copyForDebugging } from './pod-copy.ts'
import { profiledContainer, profiledNodeSpec, profileNamed } from './profiles.ts'
import { fileLines } from '../../../common/file-text.ts'
import { schemaOf } from '../../../../api/machinery/schema.ts'
import { applyStrategicMergePatch } from '../../../../api/machinery/strategic-merge-patch.ts'
import { labelled } from '../../../common/marks/labelled.ts'

const pair = (value: string): string | undefined =>
  /^[^=]+=/.test(value) ? undefined : `${value} must be formatted as key=value`
const keep = (what: string, text: string, given = 'false'): Flag => ({
  name: `keep-${what}`,
  type: 'bool',
  default: given,
  help: text,
})

/**
 * `kubectl debug`: adds an ephemeral container to a pod, creates a modified copy of a pod, or starts a pod on a node.
 */
export const debugCommand: Command = {
  name: 'debug',
  use: 'debug (POD | TYPE[[.VERSION].GROUP]/NAME) [ -- COMMAND [args...] ] [options]',
  short: 'Investigate a pod or node with a debug container',
  long: 'Troubleshoots a pod or node by running a debug container: an ephemeral container, a container in a copy of the pod, or a pod on the node.',
  flags: [
    {
      name: 'arguments-only',
      type: 'bool',
      help: "Use the words after -- as the container's args, not as its command",
    },
    { name: 'attach', type: 'bool', help: 'Wait for the container to run, then attach to it. The default with -i.' },
    { name: 'container', short: 'c', type: 'string', help: 'Name of the debugging container.' },
    { name: 'copy-to', type: 'string', help: 'Debug a copy of the pod, with this name' },
    {
      name: 'custom',
      type: 'string',
      help: 'JSON or YAML file with a partial container spec to merge over the profile',
    },
    { name: 'env', type: 'array', check: pair, help: 'Environment variables of the container.' },
    { name: 'filename', short: 'f', type: 'list', help: 'Manifests that name the objects to debug' },
    { name: 'image', type: 'string', help: 'Image of the debugging container.' },
    { name: 'image-pull-policy', type: 'string', help: "Image pull policy; the API server's default if not set" },
    keep('annotations', 'Keep the annotations of the pod in its copy.'),
    keep('init-containers', 'Keep the init containers of the pod in its copy.', 'true'),
    keep('labels', 'Keep the labels of the pod in its copy.'),
    keep('liveness', 'Keep the liveness probes of the pod in its copy.'),
    keep('readiness', 'Keep the readiness probes of the pod in its copy.'),
    keep('startup', 'Keep the startup probes of the pod in its copy.'),
    {
      name: 'profile',
      type: 'string',
      default: 'general',
      changes: [{ until: '1.35', default: 'legacy' }],
      help: 'Security profile of the container: "general", "baseline", "restricted", "netadmin" or "sysadmin"',
    },
    { name: 'quiet', short: 'q', type: 'bool', help: "Hide kubectl's own messages" },
    { name: 'replace', type: 'bool', help: 'With --copy-to: delete the original pod.' },
    { name: 'same-node', type: 'bool', help: 'With --copy-to: schedule the copy on the same node as the original.' },
    { name: 'set-image', type: 'array', check: pair, help: 'With --copy-to: change container images, as name=image.' },
    {
      name: 'share-processes',
      type: 'bool',
      default: 'true',
      help: "With --copy-to: share one process namespace among the copy's containers.",
    },
    { name: 'stdin', short: 'i', type: 'bool', help: 'Keep the standard input of the container open.' },
    { name: 'target', type: 'string', help: 'Container whose process namespace the ephemeral container joins' },
    { name: 'tty', short: 't', type: 'bool', help: 'Allocate a terminal (TTY) for the container' },
  ],
  run,
}

interface Debugged {
  readonly pod: Pod
  /** Empty when no container was added. */
  readonly container: string
}

async function run(context: CommandContext): Promise<void> {
  const { flags, args, argsBeforeDash, streams } = context
  const names = argsBeforeDash < 0 ? args : args.slice(0, argsBeforeDash)
  const command = argsBeforeDash < 0 ? [] : args.slice(argsBeforeDash)
  const attach = flags.changed('attach') ? flags.bool('attach') : flags.bool('stdin')
  const profile = profileNamed(flags.text('profile'))
  const custom = await customContainer(context)
  if (profile === 'legacy')
    streams.err(
      context.factory.has('debugNamesLegacyRemoval')
        ? '--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to specify other profile, for example "--profile=general".\n'
        : '--profile=legacy is deprecated and will be removed in the future. It is recommended to explicitly specify a profile, for example "--profile=general".\n',
    )
  checkDebugFlags(context, names, command)
  const infos = filesGiven(context)
    ? await collectInfos(context, [], { latest: true })
    : await Promise.all(names.map((name) => namedObject(context, name)))
  for (const info of infos) {
    const debugged = await debug(context, info, command, custom)
    if (attach && debugged.container !== '') await attachTo(context, debugged)
  }
}

async function debug(
  context: CommandContext,
  info: Info,
  command: readonly string[],
  custom: JsonObject | undefined,
): Promise<Debugged> {
  if (info.object.kind === 'Node') return debugNode(context, info.object as unknown as Node, command, custom)
  if (info.object.kind !== 'Pod')
    throw new CliError(
      `"${info.resource.group}/${info.resource.version}, Kind=${info.resource.kind}" not supported by debug`,
    )
  const pod = info.object as unknown as Pod
  if (context.flags.text('copy-to') === '') return debugInPlace(context, info, pod, command, custom)
  const needsName = context.flags.text('container') === '' && context.flags.text('image') !== ''
  const name = needsName ? await newName(context, pod) : context.flags.text('container')
  const { copy, container } = copyForDebugging(context, pod, command, (made) => customized(made, custom), name)
  warnOfNonRoot(
    context,
    copy,
    copy.spec?.containers.find((one) => one.name === container),
  )
  const made = await createObject(context, info.resource, info.namespace, copy as unknown as KubeObject)
  // Delete the original only after the copy is created, so that a rejected copy does not lose the pod.
  if (context.flags.bool('replace')) await deleteObject(context, info, { gracePeriodSeconds: 0 })
  return { pod: made as unknown as Pod, container }
}

function warnOfNonRoot({ streams }: CommandContext, pod: Pod, container: Container | undefined): void {
  const { runAsUser, privileged, capabilities } = container?.securityContext ?? {}
  if (!pod.spec?.securityContext?.runAsUser || runAsUser === 0 || (!privileged && !capabilities?.add?.length)) return
  streams.err(
    ...labelled(
      'Warning: Non-root user is configured for the entire target Pod, and some capabilities granted by debug profile may not work. Please consider using "--custom" with a custom profile that specifies "securityContext.runAsUser: 0".\n',
    ),
  )
}

/** Builds the debug container from the flags. */
function describedContainer({ flags }: CommandContext, name: string, command: readonly string[]): Container {
  const env = flags
    .list('env')
    .map((text) => ({ name: text.slice(0, text.indexOf('=')), value: text.slice(text.indexOf('=') + 1) }))
  return {
    name,
    image: flags.text('image'),
    ...(command.length > 0 ? { [flags.bool('arguments-only') ? 'args' : 'command']: [...command] } : {}),
    ...(env.length > 0 ? { env } : {}),
    ...(flags.text('image-pull-policy') ? { imagePullPolicy: flags.text('image-pull-policy') } : {}),
    ...(flags.bool('stdin') ? { stdin: true } : {}),
    ...(flags.bool('tty') ? { tty: true } : {}),
    terminationMessagePolicy: 'File',
  } as Container
}

async function debugInPlace(
  context: CommandContext,
  info: Info,
  pod: Pod,
  command: readonly string[],
  custom: JsonObject | undefined,
): Promise<Debugged> {
  const { flags, streams } = context
  const target = flags.text('target')
  if (target !== '' && !flags.bool('quiet'))
    streams.out(
      `Targeting container ${JSON.stringify(target)}. If you don't see processes from this container it may be because the container runtime doesn't support this feature.\n`,
    )
  const name = flags.text('container') || (await newName(context, pod))
  const profiled = (each: Container): Container =>
    profiledContainer(each, profileNamed(flags.text('profile')), 'ephemeral')
  const container = customized(profiled(describedContainer(context, name, command)), custom)
  warnOfNonRoot(context, pod, container)
  const changed = {
    ...pod,
    spec: {
      ...pod.spec,
      ephemeralContainers: [
        // kubectl finds the container by name, so it changes an earlier one, which the API server refuses.
        ...(pod.spec?.ephemeralContainers ?? []).map((each) => (each.name === name ? profiled(each) : each)),
        { ...container, ...(target === '' ? {} : { targetContainerName: target }) },
      ],
    },
  }
  const { createTwoWayStrategicMergePatch } = await import('../../../../api/machinery/strategic-merge-diff.ts')
  const patch = createTwoWayStrategicMergePatch(
    pod as unknown as JsonObject,
    changed as unknown as JsonObject,
    definitionOf('v1', 'Pod')!,
  )
  const after = await patchObject(context, info, 'strategic', compactJson(patch), {
    subresource: 'ephemeralcontainers',
  })
  return { pod: after as unknown as Pod, container: name }
}

async function debugNode(
  context: CommandContext,
  node: Node,
  command: readonly string[],
  custom: JsonObject | undefined,
): Promise<Debugged> {
  const { flags, streams, factory } = context
  const profile = profileNamed(flags.text('profile'))
  const container = flags.text('container') || 'debugger'
  const name = `node-debugger-${node.metadata.name}-${factory.connector.machine.randomSuffix(5)}`
  if (!flags.bool('quiet'))
    streams.out(`Creating debugging pod ${name} with container ${container} on node ${node.metadata.name}.\n`)
  const spec = profiledNodeSpec(
    {
      nodeName: node.metadata.name,
      restartPolicy: 'Never',
      containers: [
        customized(profiledContainer(describedContainer(context, container, command), profile, 'node'), custom),
      ],
      tolerations: [{ operator: 'Exists' }],
    },
    profile,
  )
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { 'app.kubernetes.io/managed-by': 'kubectl-debug' } },
    spec,
  } as unknown as KubeObject
  return {
    pod: (await createObject(
      context,
      await factory.mapper().byKind('v1', 'Pod'),
      factory.namespace(),
      pod,
    )) as unknown as Pod,
    container,
  }
}

/** Generates a `debugger-` name that no container in the pod uses. */
async function newName({ flags, streams, factory }: CommandContext, pod: Pod): Promise<string> {
  const taken = new Set(
    [
      ...(pod.spec?.containers ?? []),
      ...(pod.spec?.initContainers ?? []),
      ...(pod.spec?.ephemeralContainers ?? []),
    ].map(({ name }) => name),
  )
  let name: string
  do name = `debugger-${factory.connector.machine.randomSuffix(5)}`
  while (taken.has(name))
  if (!flags.bool('quiet')) streams.out(`Defaulting debug container name to ${name}.\n`)
  return name
}

async function customContainer({ flags, factory }: CommandContext): Promise<JsonObject | undefined> {
  const path = flags.text('custom')
  if (path === '') return undefined
  const { parseYaml } = await import('../../../../api/machinery/codec/yaml.ts')
  let text: string
  try {
    text = fileLines(await factory.connector.readFile(path), path)
  } catch (error) {
    throw new CliError(`must pass a container spec json file for custom profile: ${(error as Error).message}`)
  }
  let partial: unknown
  try {
    partial = parseYaml(text, 'last wins')
  } catch (error) {
    throw new CliError(`${path} does not contain a valid container spec: ${(error as Error).message}`)
  }
  if (!isObject(partial)) throw new CliError(`${path} does not contain a valid container spec`)
  for (const field of ['name', 'command', 'image', 'lifecycle', 'volumeDevices']) {
    if (partial[field] !== undefined)
      throw new CliError(`${field === 'name' ? 'name' : field} can not be modified via custom profile`)
  }
  return partial
}

/** Applies the --custom spec to the container as a strategic merge patch. */
function customized(container: Container, custom: JsonObject | undefined): Container {
  if (!custom) return container
  return applyStrategicMergePatch(
    container as unknown as JsonObject,
    custom,
    schemaOf('io.k8s.api.core.v1.Container')!,
  ) as unknown as Container
}

async function attachTo(context: CommandContext, { pod, container }: Debugged): Promise<void> {
  const { flags, streams } = context
  const quiet = flags.bool('quiet')
  const namespace = pod.metadata.namespace ?? ''
  let lastMessage = ''
  const running = await waitForPod(context, namespace, pod.metadata.name, 0, (now) => {
    const state = containerStatus(now, container)?.state
    const waiting = state?.waiting?.message
    if (waiting && waiting !== lastMessage && !quiet) {
      lastMessage = waiting
      streams.err(...labelled(`Warning: container ${container}: ${waiting}\n`))
    }
    return state?.running !== undefined || state?.terminated !== undefined
  })
  const over = containerStatus(running, container)?.state?.terminated !== undefined
  await attachOrShowLog(context, running, over, {
    container,
    input: flags.bool('stdin'),
    terminal: flags.bool('tty'),
    quiet,
    commandPath: 'kubectl attach',
  })
}
