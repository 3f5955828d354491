import type { Pod, PodSpec, Service, ServiceSpec } from '../../../api/generated/types.ts'
import type { Flag } from '../../../api/machinery/flags/flag.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { globalFlags } from '../../common/global-flags.ts'
import type { CommandContext } from '../command.ts'
import { directives, type Completion } from '../../common/completion/protocol.ts'
import { typeName, type ApiResource } from '../../common/connection/mapper.ts'
import { requestJson } from '../resources/requests.ts'
import { objectPath } from '../resources/objects.ts'

type Completer = (context: CommandContext, word: string) => Promise<Completion>

const nothing: Completion = { candidates: [], directive: directives.noFiles }

const files: Completion = { candidates: [], directive: directives.default }

const begun = (names: readonly string[], word: string): string[] => names.filter((name) => name.startsWith(word))

function found(candidates: readonly string[]): Completion {
  return { candidates, directive: directives.noFiles }
}

/** Resolves resource types, such as `pods,services` or `all`. Throws CliError for an unknown one. */
export async function resourcesOf({ factory }: CommandContext, types: string): Promise<ApiResource[]> {
  const resources: ApiResource[] = []
  for (const type of types.split(',')) {
    const category = await factory.mapper().byCategory(type)
    resources.push(...(category.length > 0 ? category : [await factory.mapper().byName(type)]))
  }
  return resources
}

/** Lists the objects of resource types. An unknown type gives an empty list. */
async function objectsOf<T extends KubeObject>(
  context: CommandContext,
  types: string,
  namespace?: string,
): Promise<T[]> {
  const { factory } = context
  const objects: T[] = []
  try {
    for (const resource of await resourcesOf(context, types)) {
      const path = objectPath(resource, resource.namespaced ? (namespace ?? factory.namespace()) : undefined)
      objects.push(...((await requestJson<{ items?: T[] }>(context, 'GET', path)).items ?? []))
    }
  } catch {
    // As upstream: a failure has no place at a prompt.
    return []
  }
  return objects
}

async function namesOf(context: CommandContext, types: string, word: string, namespace?: string): Promise<string[]> {
  return begun(
    (await objectsOf(context, types, namespace)).map(({ metadata }) => metadata.name),
    word,
  )
}

/**
 * Completes resource types that support `get`, named as in `api-resources -o name`. In a comma-separated list, it
 * completes the last one.
 */
async function typesLike(context: CommandContext, word: string): Promise<string[]> {
  const at = word.lastIndexOf(',') + 1
  const resources = [...(await context.factory.mapper().all())].filter(({ verbs }) => verbs.includes('get'))
  const order = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)
  const names = resources.sort((a, b) => order(a.group, b.group) || order(a.plural, b.plural)).map(typeName)
  return [...new Set(names)].filter((name) => name.startsWith(word.slice(at))).map((name) => word.slice(0, at) + name)
}

/** Completes `TYPE/NAME`: for example, `pod/` gives `pod/web`. */
async function typedNames(context: CommandContext, word: string): Promise<string[]> {
  const [type = '', name = ''] = word.split('/')
  return (await namesOf(context, type, name)).map((one) => `${type}/${one}`)
}

/** Completes `TYPE NAME…` or `TYPE/NAME…`, with the names that are not yet on the command line. */
const typeAndNames =
  (types?: readonly string[], repeats = true): Completer =>
  async (context, word) => {
    const { args } = context
    const [first] = args
    const isNew = (name: string): boolean => !args.includes(name)
    if (first !== undefined && !first.includes('/'))
      return repeats || args.length === 1 ? found((await namesOf(context, first, word)).filter(isNew)) : nothing
    if (first !== undefined && !repeats) return nothing
    if (word.includes('/')) return found((await typedNames(context, word)).filter(isNew))
    const names = types ? begun(types, word) : await typesLike(context, word)
    return first === undefined
      ? found(names)
      : { candidates: names.map((type) => `${type}/`), directive: directives.noSpace | directives.noFiles }
  }

/** Completes the object names of one resource type. */
const named =
  (type: string, most = 1): Completer =>
  async (context, word) =>
    context.args.length >= most
      ? nothing
      : found((await namesOf(context, type, word)).filter((name) => !context.args.includes(name)))

export const podOwners = [
  'daemonsets',
  'deployments',
  'pods',
  'jobs',
  'replicasets',
  'replicationcontrollers',
  'services',
  'statefulsets',
]

/** Completes a pod name, or the `TYPE/` of a resource that selects pods. */
async function podLike(context: CommandContext, word: string): Promise<Completion> {
  if (word.includes('/')) return found(await typedNames(context, word))
  const pods = await namesOf(context, 'pods', word)
  const owners = podOwners.filter((type) => type.startsWith(word)).map((type) => `${type}/`)
  return {
    candidates: [...pods, ...owners],
    directive: pods.length === 0 ? directives.noSpace | directives.noFiles : directives.noFiles,
  }
}

/** The object that a first argument such as `web` or `deployment/web` names. */
async function targetOf(context: CommandContext): Promise<KubeObject | undefined> {
  const [name, type = 'pods'] = (context.args[0] ?? '').split('/').reverse()
  return (await objectsOf(context, type)).find(({ metadata }) => metadata.name === name)
}

/** The spec of a pod, of a workload's template, or of a Service's first pod. */
export async function podSpecOf(context: CommandContext, target: KubeObject | undefined): Promise<PodSpec | undefined> {
  const { spec } = (target ?? {}) as { spec?: PodSpec & ServiceSpec & { template?: Pod } }
  if (!spec?.ports) return spec?.template?.spec ?? spec
  const wanted = Object.entries(spec.selector ?? {})
  const pods = wanted.length > 0 ? await objectsOf<Pod>(context, 'pods') : []
  return pods.find(({ metadata }) => wanted.every(([key, value]) => metadata.labels?.[key] === value))?.spec
}

const containers: Completer = async (context, word) => {
  const spec = await podSpecOf(context, await targetOf(context))
  const names = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].map(({ name }) => name)
  return found(begun(names, word))
}

/** Completes a pod, and then one more argument with `second`. */
const podAnd =
  (second?: Completer): Completer =>
  async (context, word) =>
    context.args.length === 0
      ? podLike(context, word)
      : context.args.length === 1 && second
        ? second(context, word)
        : nothing

/** Completes `LOCAL:REMOTE`. The local port is the one that was typed, or else the same as the remote one. */
const ports: Completer = async (context, word) => {
  const target = await targetOf(context)
  const numbers =
    (target as Service | undefined)?.spec?.ports?.map(({ port }) => port) ??
    (await podSpecOf(context, target))?.containers
      ?.flatMap((each) => each.ports ?? [])
      .map((port) => port.containerPort)
  const [local] = word.split(':')
  return found(
    begun(
      (numbers ?? []).map((port) => `${word === '' ? port : local}:${port}`),
      word,
    ),
  )
}

const configured =
  (kind: 'contexts' | 'clusters' | 'users'): Completer =>
  async ({ args, factory, flags }, word) =>
    args.length > 0
      ? nothing
      : found(
          (factory.connector.config(flags)[kind] ?? [])
            .map(({ name }) => name)
            .filter((name) => name.startsWith(word))
            .sort(),
        )

/** The source of `kubectl cp`. Without candidates, the shell completes files. */
const copying: Completer = async (context, word) => {
  const open = (candidates: readonly string[]): Completion => ({ candidates, directive: directives.noSpace })
  if (context.args.length > 0 || /^[/.~]|:/.test(word)) return open([])
  const [namespace = '', pod] = word.split('/')
  if (pod !== undefined)
    return open((await namesOf(context, 'pods', pod, namespace)).map((name) => `${namespace}/${name}:`))
  const namespaces = (await namesOf(context, 'namespaces', word)).map((name) => `${name}/`)
  const remote = [...namespaces, ...(await namesOf(context, 'pods', word)).map((name) => `${name}:`)]
  if (word === '' || remote.length === 0) return open(word === '' ? [...remote, './', '/'] : [])
  const local = (await context.factory.connector.plainFiles('.'))?.paths ?? []
  return open([
    ...remote,
    ...begun(
      local.map((path) => path.replace(/^.*[/\\]/, '')),
      word,
    ),
  ])
}

const rollouts = ['deployment', 'daemonset', 'statefulset']
const scaled = ['deployment', 'replicaset', 'replicationcontroller', 'statefulset']

/** The commands that take `TYPE NAME`, with their types if they do not take all. */
export const typesByCommand: Readonly<Record<string, readonly string[] | undefined>> = {
  ...Object.fromEntries(
    ['get', 'describe', 'delete', 'edit', 'label', 'annotate', 'patch', 'debug'].map((name) => [name, undefined]),
  ),
  ...Object.fromEntries(['undo', 'history', 'restart', 'status'].map((name) => [`rollout ${name}`, rollouts])),
  ...Object.fromEntries(['pause', 'resume'].map((name) => [`rollout ${name}`, ['deployment']])),
  'apply edit-last-applied': undefined,
  'apply view-last-applied': undefined,
  scale: scaled,
  autoscale: scaled,
  expose: ['pod', 'service', 'replicationcontroller', 'deployment', 'replicaset'],
  taint: ['node'],
  'set image': [
    'daemonsets',
    'deployments',
    'pods',
    'cronjobs',
    'replicasets',
    'replicationcontrollers',
    'statefulsets',
  ],
}

/** The argument completer of each command, by command path. */
const commands: Readonly<Record<string, Completer>> = {
  ...Object.fromEntries(
    Object.entries(typesByCommand).map(([path, types]) => [
      path,
      typeAndNames(types, path !== 'rollout status' && path !== 'set image'),
    ]),
  ),
  logs: podAnd(containers),
  exec: podAnd(),
  attach: podAnd(),
  'port-forward': podAnd(ports),
  'top pod': named('pods'),
  'top node': named('nodes'),
  cordon: named('nodes'),
  uncordon: named('nodes'),
  drain: named('nodes'),
  'create token': named('serviceaccounts'),
  cp: copying,
  'config use-context': configured('contexts'),
  'config delete-context': configured('contexts'),
  'config rename-context': configured('contexts'),
  'config set-context': configured('contexts'),
  'config delete-cluster': configured('clusters'),
  'config delete-user': configured('users'),
  completion: async ({ args }, word) =>
    args.length > 0 ? files : found(['fish', 'bash', 'zsh'].filter((name) => name.startsWith(word))),
}

/** Returns the completions for a positional argument. */
export function completeArgument(path: string, context: CommandContext, word: string): Promise<Completion> {
  return commands[path]?.(context, word) ?? Promise.resolve(files)
}

const among =
  (...choices: string[]): Completer =>
  async (_, word) =>
    found(begun(choices, word))

/** By `COMMAND --FLAG`. */
const ownFlags: Readonly<Record<string, Completer>> = {
  'create clusterrolebinding --clusterrole': async (context, word) =>
    found(await namesOf(context, 'clusterroles', word)),
  'exec --container': containers,
  'kustomize --load-restrictor': among('LoadRestrictionsNone', 'LoadRestrictionsRootOnly'),
}

/** Returns the completions for a flag value. */
export async function completeFlag(
  path: string,
  flag: Flag,
  context: CommandContext,
  word: string,
): Promise<Completion> {
  const { name, help } = flag
  if (name === 'namespace') return found(await namesOf(context, 'namespaces', word))
  if (globalFlags.includes(flag) && (name === 'context' || name === 'cluster' || name === 'user'))
    return configured(`${name}s`)({ ...context, args: [] }, word)
  if (name === 'subresource' && path !== 'auth can-i') return found(begun(['status', 'scale', 'resize'], word))
  if (name === 'filename') return { candidates: ['json', 'yaml', 'yml'], directive: directives.fileEndings }
  const formats = path === 'get' && name === 'output' ? /\(([^)]*)\)/.exec(help)?.[1] : undefined
  return (formats ? among(...formats.split(', ')) : ownFlags[`${path} --${name}`])?.(context, word) ?? files
}
