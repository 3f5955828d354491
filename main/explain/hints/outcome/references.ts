/** References to missing objects. The user may create one next, so each rule needs evidence that another was meant. */
import type { Suspect } from '../../../../preload/contract/finding.ts'
import type { PersistentVolumeClaim, Role, RoleBinding } from '../../../api/generated/types.ts'
import { useOf, withFlag } from '../../../api/machinery/flags/reading.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { apiVersionOf } from '../../../api/kinds/kind.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { prose, withFullStop } from '../../../text/marked-text.ts'
import type { Finding } from '../../diagnosis/diagnosis.ts'
import { findingForData, findingForWrite } from '../../diagnosis/written.ts'
import { parsePath } from '../../objects/field-path.ts'
import type { ApiObject } from '../../objects/object.ts'
import { code, didYouMean, only } from '../base/advice.ts'
import { replacements } from '../base/choices.ts'
import { diagnosed } from '../base/finding-advice.ts'
import type { Write } from '../base/scene.ts'
import type { KubectlRun } from '../kubectl/run.ts'
import { firstOf } from '../base/first-of.ts'
import type { WriteMistake, WriteRule } from './write-rule.ts'

function storedBy({ resource, after }: Write, run: KubectlRun): ApiObject {
  const namespace = resource.namespaced ? (after.metadata.namespace ?? run.namespace) : undefined
  return {
    ...after,
    kind: resource.kind,
    apiVersion: apiVersionOf(resource),
    metadata: { ...after.metadata, namespace },
  }
}

const findingOf = (write: Write, run: KubectlRun): Finding | undefined =>
  findingForWrite(storedBy(write, run), run.cluster.snapshot, run.socketsAt)

/** Points at the field that the finding suspects in the written object. */
function mistakeFrom(
  finding: Finding,
  { resource }: Write,
  argv: readonly string[] | undefined,
): WriteMistake | undefined {
  const own = finding.suspects?.find(({ target }) => 'kind' in target && target.kind === resource.kind)
  const advice = diagnosed(finding, argv)
  return own && advice && { ...advice, path: parsePath(own.field ?? '') }
}

/** Returns the command with another flag in place of one. */
function swapped(run: KubectlRun, name: string, word: string): string[] | undefined {
  const use = useOf(run, name)
  return use && run.argv.toSpliced(use.index, use.length, word)
}

export const emptyBinding: WriteRule = (write, run) => {
  const { resource, before, after } = write
  if (!resource.kind.endsWith('RoleBinding') || !resource.builtIn) return undefined
  const finding = findingOf(write, run)
  if (!finding?.missing) return undefined
  const { snapshot } = run.cluster
  const { kind, name, namespace: home } = finding.missing
  const namespace = after.metadata.namespace ?? run.namespace
  if (kind === 'ServiceAccount') {
    const isOld = (before as RoleBinding | undefined)?.subjects?.some((each) => each.name === name)
    if (isOld || name === 'default' || !snapshot.get(kind, name, namespace)) return undefined
    return mistakeFrom(finding, write, replacements(run.argv, `${home}:${name}`, `${namespace}:${name}`)[0])
  }
  if (before || (kind !== 'Role' && kind !== 'ClusterRole')) return undefined
  const [flag, otherFlag] = kind === 'Role' ? ['role', 'clusterrole'] : ['clusterrole', 'role']
  const other = kind === 'Role' ? snapshot.get('ClusterRole', name) : snapshot.get('Role', name, namespace)
  if (other)
    return mistakeFrom(finding, write, resource.namespaced ? swapped(run, flag, `--${otherFlag}=${name}`) : undefined)
  if (snapshot.names(kind).includes(name)) return mistakeFrom(finding, write, undefined)
  const meant = finding.wanted ?? only(snapshot.names(kind, home).filter((each) => each.startsWith(`${name}-`)))
  return meant ? mistakeFrom(finding, write, swapped(run, flag, `--${flag}=${meant}`)) : undefined
}

/** Finds a binding to a user that was meant for a ServiceAccount. Users are not objects, so no finding reports this. */
export const bindsUser: WriteRule = ({ resource, before, after }, run) => {
  if (!resource.kind.endsWith('RoleBinding') || !resource.builtIn) return undefined
  const { subjects = [], metadata } = after as RoleBinding
  const namespace = metadata.namespace ?? run.namespace
  return firstOf(subjects.entries(), ([index, subject]): WriteMistake | undefined => {
    const isOld = (before as RoleBinding | undefined)?.subjects?.some((each) => jsonEqual(each, subject))
    const hasAccount = subject.name !== 'default' && run.cluster.snapshot.get('ServiceAccount', subject.name, namespace)
    if (isOld || subject.kind !== 'User' || !hasAccount) return undefined
    return {
      topic: 'cluster',
      text: prose`this binding is for a user called ${code(subject.name)}, not for the ServiceAccount of that name. Bind the ServiceAccount instead`,
      path: ['subjects', index],
      argv: subjects.length === 1 ? swapped(run, 'user', `--serviceaccount=${namespace}:${subject.name}`) : undefined,
    }
  })
}

/** Finds a rule that matches no resource type. RBAC compares names as text, and checks none of them. */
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
    return firstOf(isAhead ? [] : names, (name): WriteMistake | undefined => {
      const meant = isServed(name) ? undefined : cluster.resourceNamed(name)
      if (!meant) return undefined
      const isGroup = meant.plural === name
      const remedy = isGroup
        ? prose`Add its API group, ${code(meant.group || '""')}, to ${code('apiGroups')}`
        : prose`RBAC accepts only the plural name, so write ${code(meant.plural)}`
      return {
        topic: 'syntax',
        text: prose`this rule grants nothing on ${code(name)}. ${remedy}`,
        path: ['rules', index, isGroup ? 'apiGroups' : 'resources'],
      }
    })
  })
}

const labelOf = ({ field = '', value }: Suspect): string => `${parsePath(field).at(-1)}=${value}`

export const emptyService: WriteRule = (write, run) => {
  const { resource, before, after } = write
  const specOf = (object: object | undefined): unknown => (object as ApiObject | undefined)?.spec ?? null
  if (resource.kind !== 'Service' || !resource.builtIn || jsonEqual(specOf(before), specOf(after))) return undefined
  const finding = findingOf(write, run)
  if (finding?.code === 'wrong-port' && !finding.warning) {
    const { wanted } = finding
    return mistakeFrom(
      finding,
      write,
      wanted && run.verb === 'expose' ? withFlag(run, 'target-port', wanted) : undefined,
    )
  }
  const ends = finding?.code === 'no-matching-pods' ? (finding.suspects ?? []) : []
  const [selector, label] = ends[0]?.field?.startsWith('spec.selector') ? ends : ends.toReversed()
  // The pods may come with the same command.
  if (!finding || !selector || !label || run.writes.length > 1) return undefined
  return mistakeFrom(finding, write, replacements(run.argv, labelOf(selector), labelOf(label))[0])
}

/** Finds a new claim whose StorageClass does not exist, if it is a typo or the default class of k3d and k3s. */
export const missingClass: WriteRule = (write, run) => {
  const { resource, before, after } = write
  if (before || resource.kind !== 'PersistentVolumeClaim' || !resource.builtIn) return undefined
  const { snapshot } = run.cluster
  const name = (after as PersistentVolumeClaim).spec?.storageClassName
  if (!name || !snapshot.lacks('StorageClass', name)) return undefined
  // A volume that the user made needs no StorageClass object.
  if (snapshot.list('PersistentVolume').some(({ spec }) => spec?.storageClassName === name)) return undefined
  const meant =
    name === 'local-path'
      ? snapshot.list('StorageClass').find(({ provisioner }) => provisioner === 'rancher.io/local-path')?.metadata.name
      : only(nearestNames(name, snapshot.names('StorageClass')))
  if (!meant) return undefined
  const finding = findingOf(write, run)
  const found = finding && mistakeFrom(finding, write, undefined)
  const remedy = prose`Delete the claim, and create it again with ${code(`storageClassName: ${meant}`)}`
  return found && { ...found, text: prose`${withFullStop(found.text)} ${remedy}` }
}

/** Finds a new ConfigMap or Secret without the key that a waiting pod needs. */
export const missingKey: WriteRule = (write, run) => {
  const { resource, before, after } = write
  if (before || !/^(?:ConfigMap|Secret)$/.test(resource.kind) || !resource.builtIn) return undefined
  const { data, binaryData, stringData } = after as { readonly [part in 'data' | 'binaryData' | 'stringData']?: object }
  const keys = Object.keys({ ...data, ...binaryData, ...stringData })
  const finding = keys.length > 0 ? findingForData(storedBy(write, run), run.cluster.snapshot) : undefined
  const key = finding?.suspects?.find(({ field }) => field?.endsWith('.key'))?.value
  if (!finding || key === undefined) return undefined
  const file = keys.length === 1 ? useOf(run, 'from-file')?.value : undefined
  return mistakeFrom(
    finding,
    write,
    file && !file.includes('=') ? withFlag(run, 'from-file', `${key}=${file}`) : undefined,
  )
}

/** Finds `-n` on a new ClusterRoleBinding. kubectl accepts it, and the binding grants far more than was asked. */
export const ignoredNamespace: WriteRule = ({ resource, before }, run) => {
  const use = useOf(run, 'namespace')
  if (!use || before || resource.kind !== 'ClusterRoleBinding' || run.name !== 'kubectl create clusterrolebinding')
    return undefined
  const text = prose`a ClusterRoleBinding has no namespace, so this one grants its role in the whole cluster. To grant it only in ${code(run.namespace)}, delete the binding and use ${code('kubectl create rolebinding')}`
  return { topic: 'syntax', text }
}

/** Finds a typo in the namespace of `set-context`, which does not check it. */
export function emptyContext(run: KubectlRun): WriteMistake | undefined {
  const namespace = run.name === 'kubectl config set-context' ? useOf(run, 'namespace')?.value : undefined
  const meant =
    namespace &&
    !run.cluster.hasNamespace(namespace) &&
    only(nearestNames(namespace, run.cluster.snapshot.names('Namespace')))
  if (!meant) return undefined
  return {
    topic: 'cluster',
    text: prose`there is no namespace ${code(namespace)}. ${didYouMean(meant)}`,
    argv: withFlag(run, 'namespace', meant),
  }
}
