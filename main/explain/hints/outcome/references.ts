/** Names that nothing answers to. A missing object may be created next, so each rule needs the one that was meant. */
import type { Pod, Role, RoleBinding, Service } from '../../../api/generated/types.ts'
import { useOf, withFlag } from '../../../api/machinery/flags/reading.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { matchesSelector, selectorFromSet } from '../../../api/machinery/labels.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { labelMisses } from '../../../api/machinery/selector-misses.ts'
import { fieldAt, leavesOf } from '../../objects/field-path.ts'
import { code, listOf, only, plain } from '../base/advice.ts'
import { replacements } from '../base/choices.ts'
import type { KubectlRun } from '../kubectl/run.ts'
import { firstOf, type Slip, type WriteRule } from './slip.ts'

const podsMax = 50

/** The command with another flag in place of one. */
function swapped(run: KubectlRun, name: string, word: string): string[] | undefined {
  const use = useOf(run, name)
  return use && run.argv.toSpliced(use.index, use.length, word)
}

export const emptyBinding: WriteRule = ({ resource, before, after }, run) => {
  if (!resource.kind.endsWith('RoleBinding') || !resource.builtIn) return undefined
  const { cluster } = run
  const { roleRef, subjects = [], metadata } = after as RoleBinding
  const namespace = metadata.namespace ?? run.namespace
  const { kind, name } = roleRef
  if (!before && !cluster.get(kind, namespace, name)) {
    const other = kind === 'Role' ? 'ClusterRole' : 'Role'
    const problem = `there is no ${plain(kind)} ${code(name)}${kind === 'Role' ? ` in ${code(namespace)}` : ''}, so the binding grants nothing`
    const [flag, otherFlag] = [kind.toLowerCase(), other.toLowerCase()]
    if (cluster.get(other, namespace, name))
      return resource.namespaced
        ? {
            topic: 'cluster',
            text: `${problem}: ${code(name)} is a ${other}`,
            path: ['roleRef', 'kind'],
            argv: swapped(run, flag, `--${otherFlag}=${name}`),
          }
        : { topic: 'cluster', text: `${problem}: the Role of that name needs a RoleBinding`, path: ['roleRef', 'name'] }
    const home = cluster.list(kind).find((each) => each.metadata.name === name)?.metadata.namespace
    if (home)
      return {
        topic: 'cluster',
        text: `${problem}: the one in ${code(home)} counts only there, so create it here too`,
        path: ['roleRef', 'name'],
      }
    const names = cluster.names(kind, namespace)
    const meant = only(nearestNames(name, names)) ?? only(names.filter((each) => each.startsWith(`${name}-`)))
    if (meant)
      return {
        topic: 'cluster',
        text: `${problem}: the nearest is ${code(meant)}`,
        path: ['roleRef', 'name'],
        argv: swapped(run, flag, `--${flag}=${meant}`),
      }
  }
  return firstOf(subjects.entries(), ([index, subject]): Slip | undefined => {
    if ((before as RoleBinding | undefined)?.subjects?.some((each) => jsonEqual(each, subject))) return undefined
    const path = ['subjects', index]
    const hasAccount =
      subject.name !== 'default' && cluster.get('ServiceAccount', namespace, subject.name) !== undefined
    const account = `${namespace}:${subject.name}`
    if (subject.kind === 'User' && hasAccount)
      return {
        topic: 'cluster',
        text: `this binds a user called ${code(subject.name)}, and not the ServiceAccount of that name`,
        path,
        argv: subjects.length === 1 ? swapped(run, 'user', `--serviceaccount=${account}`) : undefined,
      }
    const home = subject.namespace ?? namespace
    if (subject.kind !== 'ServiceAccount' || !hasAccount || cluster.get('ServiceAccount', home, subject.name))
      return undefined
    return {
      topic: 'cluster',
      text: `the ServiceAccount ${code(subject.name)} is in ${code(namespace)}, not in ${code(home)}, so it gains nothing`,
      path,
      argv: replacements(run.argv, `${home}:${subject.name}`, account)[0],
    }
  })
}

/** RBAC compares names as text, and checks none of them. */
export const emptyRule: WriteRule = ({ resource, before, after }, { cluster }) => {
  if (!/^(?:Cluster)?Role$/.test(resource.kind) || !resource.builtIn) return undefined
  return firstOf(((after as Role).rules ?? []).entries(), ([index, rule]) => {
    const { apiGroups = [], resources = [] } = rule
    if ((before as Role | undefined)?.rules?.some((each) => jsonEqual(each, rule)) || apiGroups.includes('*'))
      return undefined
    const names = resources.map((each) => each.replace(/\/.*/, ''))
    const isServed = (name: string): boolean => apiGroups.some((group) => cluster.resourceAt({ group, resource: name }))
    // A group with a dot may be installed later.
    const isAhead = apiGroups.some(
      (group) => group.includes('.') && !group.includes('/') && !cluster.resources.some((each) => each.group === group),
    )
    return firstOf(isAhead ? [] : names, (name): Slip | undefined => {
      const meant = isServed(name) ? undefined : cluster.resourceNamed(name)
      if (!meant) return undefined
      const isGroup = meant.plural === name
      const remedy = isGroup
        ? `its API group is ${code(meant.group || '""')}`
        : `RBAC knows only the plural, ${code(meant.plural)}`
      return {
        topic: 'syntax',
        text: `this rule grants nothing on ${code(name)}: ${remedy}`,
        path: ['rules', index, isGroup ? 'apiGroups' : 'resources'],
      }
    })
  })
}

export const emptyService: WriteRule = ({ resource, before, after }, run) => {
  const { spec, metadata } = after as Service
  if (
    resource.kind !== 'Service' ||
    !resource.builtIn ||
    !spec?.selector ||
    jsonEqual((before as Service | undefined)?.spec ?? null, spec)
  )
    return undefined
  const selector = selectorFromSet(spec.selector)
  const pods = run.cluster
    .list<Pod>('Pod', metadata.namespace ?? run.namespace)
    .filter((pod) => !pod.metadata.deletionTimestamp)
  const selected = pods.filter((pod) => matchesSelector(selector, pod.metadata.labels))
  if (selected.length === 0) {
    // The pods may come with the same command.
    if (run.writes.length > 1) return undefined
    const isSlip = ({ typo, wanted, found }: ReturnType<typeof labelMisses>[number]): boolean =>
      typo !== undefined || wanted.split('=')[1] === found?.split('=')[1]
    const miss = firstOf(pods, (pod) =>
      [only(labelMisses(selector, pod.metadata.labels))].find((each) => each && isSlip(each)),
    )
    const argv = miss?.found ? replacements(run.argv, miss.wanted, miss.found)[0] : undefined
    return (
      miss && {
        topic: 'cluster',
        text: `the Service selects no pod, because none has ${code(miss.wanted)}: the nearest label is ${code(miss.found ?? '')}`,
        path: ['spec', 'selector'],
        argv,
      }
    )
  }
  const running = selected.filter(
    ({ spec: pod, status }) => !pod?.hostNetwork && status?.containerStatuses?.every(({ ready }) => ready),
  )
  const open = [...new Set(running.flatMap(({ status }) => run.socketsAt(status?.podIP ?? '').map(({ port }) => port)))]
  return firstOf((spec.ports ?? []).entries(), ([index, { port, targetPort }]): Slip | undefined => {
    const target = targetPort || port
    if (
      running.length < selected.length ||
      open.length === 0 ||
      typeof target !== 'number' ||
      open.includes(target) ||
      spec.ports?.length !== 1 ||
      spec.clusterIP === 'None'
    )
      return undefined
    const meant = only(open)
    return {
      topic: 'cluster',
      text: `the Service sends to port ${target}, but its pods listen on ${listOf(open.map(String))}: set ${code(run.verb === 'expose' ? '--target-port' : 'targetPort')}`,
      path: ['spec', 'ports', index, 'targetPort'],
      argv: meant && run.verb === 'expose' ? withFlag(run, 'target-port', String(meant)) : undefined,
    }
  })
}

/** A new ConfigMap or Secret without the key that a waiting pod asks of it. */
export const missingKey: WriteRule = ({ resource, before, after }, run) => {
  if (before || !/^(?:ConfigMap|Secret)$/.test(resource.kind) || !resource.builtIn) return undefined
  const { name, namespace = run.namespace } = after.metadata
  const { data, binaryData, stringData } = after as { readonly [part in 'data' | 'binaryData' | 'stringData']?: object }
  const keys = Object.keys({ ...data, ...binaryData, ...stringData })
  const source = new RegExp(`^${resource.kind}(?:KeyRef)?$`, 'i')
  const waiting = run.cluster.list<Pod>('Pod', namespace).filter(({ status }) => status?.phase === 'Pending')
  return firstOf(keys.length > 0 ? waiting.slice(0, podsMax) : [], ({ spec, metadata }) =>
    firstOf(leavesOf(spec), ({ path, value }): Slip | undefined => {
      const at = path.findIndex((step) => source.test(String(step)))
      const reference =
        at < 0 || path.at(-1) !== 'key' ? {} : (fieldAt(spec, path.slice(0, at + 1)) as Record<string, unknown>)
      if (
        (reference['name'] ?? reference['secretName']) !== name ||
        reference['optional'] ||
        keys.includes(String(value))
      )
        return undefined
      const file = keys.length === 1 ? useOf(run, 'from-file')?.value : undefined
      const text = `the pod ${code(metadata.name)} needs the key ${code(String(value))}, and this ${resource.kind} has only ${listOf(keys)}`
      return {
        topic: 'cluster',
        text,
        path: ['data'],
        argv: file && !file.includes('=') ? withFlag(run, 'from-file', `${value}=${file}`) : undefined,
      }
    }),
  )
}

/** kubectl accepts `-n` for a kind that has no namespace. For a binding, that grants far more than was asked. */
export const ignoredNamespace: WriteRule = ({ resource, before }, run) => {
  const use = useOf(run, 'namespace')
  if (!use || before || resource.kind !== 'ClusterRoleBinding' || run.name !== 'kubectl create clusterrolebinding')
    return undefined
  const text = `a ClusterRoleBinding has no namespace, so this one grants its role everywhere: for ${code(run.namespace)} alone, delete it and create a ${code('rolebinding')}`
  return { topic: 'syntax', text }
}

/** `set-context` checks neither the namespace nor the context's name. */
export function emptyContext(run: KubectlRun): Slip | undefined {
  const namespace = run.name === 'kubectl config set-context' ? useOf(run, 'namespace')?.value : undefined
  const meant =
    namespace && !run.cluster.hasNamespace(namespace) && only(nearestNames(namespace, run.cluster.names('Namespace')))
  if (!meant) return undefined
  return {
    topic: 'cluster',
    text: `there is no namespace ${code(namespace)}: the nearest is ${code(meant)}`,
    argv: withFlag(run, 'namespace', meant),
  }
}
