/** What a command of kubectl, Helm, etcdctl or crictl would change. A command that is not listed is unknown. */
import type { CommandPart, LineEffect } from '../../../../../preload/contract/anatomy.ts'
import { useOf, type Reading } from '../../../../api/machinery/flags/reading.ts'
import { code, prose, type Prose } from '../../../../text/marked-text.ts'
import { builtInKind } from '../arguments.ts'
import { byName, changes, filled, listed, reads, unknown, unknownEffectOf } from './effects.ts'

const inContainer = unknown('Orrery cannot tell what the command in the container changes')

/** `{}` stands for what the command names. A command without an entry takes its parent's. */
const effects: Readonly<Record<string, ReadonlyMap<string, string | LineEffect>>> = {
  kubectl: byName({
    [`get, describe, logs, top, explain, events, api-resources, api-versions, version, cluster-info, diff, wait,
      kustomize, completion, options, plugin, auth can-i, auth whoami, rollout status, rollout history, config view,
      config current-context, config get-contexts, config get-clusters, config get-users, apply view-last-applied`]:
      reads,
    'exec, attach': inContainer,
    'port-forward, proxy': 'Opens a port on this node until you stop the command',
    'apply, auth reconcile': 'Creates or updates {}',
    'apply set-last-applied, apply edit-last-applied': 'Changes the last applied configuration of {}',
    'create, run': 'Creates {}',
    'create token': 'Issues a token for {}',
    delete: 'Deletes {}',
    replace: 'Replaces {}',
    edit: 'Opens {} in an editor, and stores what you save',
    'patch, set': 'Changes {}',
    'set image': 'Changes the image of {}',
    'set env': 'Changes the environment variables of {}',
    'set resources': 'Changes the requests or limits of {}',
    label: 'Changes the labels of {}',
    annotate: 'Changes the annotations of {}',
    taint: 'Changes the taints of {}',
    scale: 'Changes the number of replicas of {}',
    expose: 'Creates a Service for {}',
    autoscale: 'Creates a HorizontalPodAutoscaler for {}',
    cordon: 'Keeps new pods off {}',
    uncordon: 'Allows new pods on {} again',
    drain: 'Evicts the pods of {}, and keeps new pods off',
    'rollout restart': 'Replaces the pods of {}',
    'rollout undo': 'Rolls {} back to an earlier revision',
    'rollout pause': 'Pauses the rollout of {}',
    'rollout resume': 'Resumes the rollout of {}',
    'certificate approve': 'Approves a certificate signing request',
    'certificate deny': 'Denies a certificate signing request',
    debug: 'Adds a debugging container to a pod, or creates a pod for it',
    cp: 'Copies files to or from a container',
    config: 'Changes your kubeconfig, and nothing in the cluster',
  }),
  helm: byName({
    'list, status, history, get, show, search, template, lint, version, env, completion, repo list, dependency list':
      reads,
    install: 'Installs a release, and creates its objects',
    upgrade: 'Makes a new revision of a release, and updates its objects',
    rollback: 'Returns a release and its objects to an earlier revision',
    uninstall: 'Deletes a release and its objects',
    test: 'Creates the test pods of a release',
    'repo add, repo remove, repo update': 'Changes Helm’s repositories on this node, and nothing in the cluster',
    'create, package, pull, repo index, dependency': 'Writes files on this node, and changes nothing in the cluster',
  }),
  etcdctl: byName({
    'get, watch, version, member list, endpoint, alarm list, lease list, lease timetolive, snapshot status': reads,
    put: 'Writes a key straight to etcd, without the API server’s checks',
    del: 'Deletes keys straight from etcd, without the API server’s checks',
    'snapshot save': 'Writes a copy of etcd’s data to a file',
    'member add, member remove, member update, member promote': 'Changes the members of etcd',
  }),
  crictl: byName({
    'ps, pods, images, logs, inspect, inspectp, inspecti, info, stats, statsp, imagefsinfo, version': reads,
    'exec, attach': inContainer,
    'stop, stopp': 'Stops containers on this node',
    'rm, rmp': 'Removes containers from this node',
    pull: 'Downloads an image to this node',
    rmi: 'Removes images from this node',
  }),
}

const objectLabels = ['TYPE', 'TYPE/NAME', 'NAME', 'POD', 'NODE', 'SERVICE_ACCOUNT_NAME']

/** `input` names the objects of the here-document that the command reads, if they are known. */
export function toolEffect(reading: Reading, parts: readonly CommandPart[], input: readonly Prose[]): LineEffect {
  const { root, command, name, args } = reading
  const isOn = (flag: string): boolean => {
    const use = useOf(reading, flag)
    return use !== undefined && !/^(?:none|false|f|0)$/i.test(use.value ?? '')
  }
  if (isOn('help')) return reads
  // Without a subcommand it prints its help. An unknown one may be a plugin.
  if (!command.takesArguments) return args[0] ? unknownEffectOf(`${name} ${args[0].text}`) : reads
  const path = name.split(' ').slice(1)
  const effect = path.map((_, cut) => effects[root.name]?.get(path.slice(0, path.length - cut).join(' '))).find(Boolean)
  if (effect === undefined) return unknownEffectOf(name)
  const folder = ['output-dir', 'output-directory', ...(name === 'kubectl kustomize' ? ['output'] : [])]
    .map((flag) => useOf(reading, flag)?.value)
    .find((value) => value && value !== '-')
  if (folder) return changes(prose`Writes its output to ${code(folder)}`)
  if (typeof effect !== 'string') return effect
  if (isOn('dry-run')) return { kind: 'reads', text: 'It is a dry run, so nothing is stored.' }
  if (root.name === 'kubectl' && (isOn('local') || isOn('list'))) return reads
  const sentence = filled(effect, prose`${objectsOf(reading, parts, input, isOn)}${namespaceOf(reading, isOn)}`)
  return changes(
    isOn('prune') ? prose`${sentence}. It also deletes matching objects that are not among those` : sentence,
  )
}

function namespaceOf(reading: Reading, isOn: (flag: string) => boolean): Prose {
  const namespace = useOf(reading, 'namespace')?.value
  return isOn('all-namespaces') ? ' in all namespaces' : namespace ? prose` in namespace ${code(namespace)}` : ''
}

function objectsOf(
  reading: Reading,
  parts: readonly CommandPart[],
  input: readonly Prose[],
  isOn: (flag: string) => boolean,
): Prose {
  const files = reading.flags.flatMap(({ flag, value }) =>
    value && (flag?.name === 'filename' || flag?.name === 'kustomize') ? value : [],
  )
  const ofInput = input.length > 0 ? listed(input) : 'the objects in its input'
  if (files.length > 0)
    return listed(files.map((file) => (file === '-' ? ofInput : prose`the objects in ${code(file)}`)))
  const named = parts.filter(({ role, label }) => role === 'argument' && objectLabels.includes(label))
  const type = named.find(({ label }) => label === 'TYPE')?.words[0] ?? impliedType(reading)
  const names = named.filter(({ label }) => label !== 'TYPE').map(({ words: [word = ''] }) => word)
  const kind = type === undefined ? undefined : builtInKind(type)
  if (names.length > 0) {
    const noun = type === undefined ? '' : prose`${kind?.kind ?? code(type)} `
    return listed(names.map((each) => (each.includes('/') ? code(each) : prose`${noun}${code(each)}`)))
  }
  const plural = kind?.plural ?? (type === undefined ? 'objects' : prose`objects of type ${code(type)}`)
  const selector = useOf(reading, 'selector')?.value ?? useOf(reading, 'field-selector')?.value
  if (selector) return prose`the ${plural} that match ${code(selector)}`
  return isOn('all') ? prose`all ${plural}` : prose`the ${plural} that you name`
}

/** The type of the object that a command such as `run` or `create secret generic` takes by name alone. */
function impliedType({ name }: Reading): string | undefined {
  const [, verb = '', type] = name.split(' ')
  if (verb === 'create') return type === 'token' ? 'serviceaccount' : type
  return verb === 'run' ? 'pod' : ['cordon', 'uncordon', 'drain'].includes(verb) ? 'node' : undefined
}
