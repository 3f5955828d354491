import type { RehearsalObject } from '../../../../preload/contract/rehearsal.ts'
import type { KeyToPath, PodSpec } from '../../../api/generated/types.ts'
import { containersOf, idOf, keyOfId, listOf, outlivesRelease, podSpecOf } from './objects.ts'

interface Reference {
  readonly kind: string
  readonly name: string | undefined
  readonly optional?: boolean | undefined
  readonly keys?: readonly string[]
}

const builtInNames = ['ServiceAccount/default', 'ConfigMap/kube-root-ca.crt']

/** An object without which a pod cannot start. */
export interface Dependency {
  /** As `dependencyId` gives it. */
  readonly id: string
  readonly kind: string
  readonly name: string
  readonly keys: readonly string[]
}

export const dependencyId = ({ kind, metadata }: Pick<RehearsalObject, 'kind' | 'metadata'>, namespace = ''): string =>
  `${kind}/${kind.endsWith('Class') ? '' : metadata.namespace || namespace}/${metadata.name}`

export const assumedToExist = (what: string): string => `${what} is not in the input, and is assumed to exist.`

/** What an object's pods need, other than what every cluster has. */
export function dependenciesOf(object: RehearsalObject, namespace = ''): Dependency[] {
  return referencesOf(podSpecOf(object)).flatMap(({ kind, name, optional, keys = [] }) => {
    if (typeof name !== 'string' || name === '' || optional || builtInNames.includes(`${kind}/${name}`)) return []
    if (kind === 'PriorityClass' && name.startsWith('system-')) return []
    if (kind === 'PersistentVolumeClaim' && hasClaimTemplate(object, name)) return []
    return [{ id: dependencyId({ kind, metadata: { name } }, idOf(object, namespace).namespace), kind, name, keys }]
  })
}

/** What a workload needs and an upgrade takes away, each with the cause. Pods that keep running would hide it. */
export function brokenByUpgrade(
  workload: RehearsalObject,
  objects: readonly RehearsalObject[],
  from: readonly RehearsalObject[],
  namespace: string,
): Map<string, string> {
  const byId = (all: readonly RehearsalObject[]): Map<string, RehearsalObject> =>
    new Map(all.map((each) => [dependencyId(each, namespace), each]))
  const [before, after] = [byId(from), byId([...from.filter(outlivesRelease), ...objects])]
  const previous = from.find((each) => keyOfId(idOf(each, namespace)) === keyOfId(idOf(workload, namespace)))
  const [needed, needs] = [previous ? dependenciesOf(previous, namespace) : [], dependenciesOf(workload, namespace)]
  const external = new Set(from.flatMap((each) => dependenciesOf(each, namespace)).map(({ id }) => id))
  const uses = (all: readonly Dependency[], id: string): number => all.filter((each) => each.id === id).length
  const broken = new Map<string, string>()
  for (const { id, kind, name, keys } of needs) {
    const [what, found] = [`${kind} ${name}`, after.get(id)]
    if (found) {
      const lacking = keys.filter(
        (key) => ![found.data, found.stringData, found.binaryData].some((data) => Object.hasOwn(data ?? {}, key)),
      )
      // The token controller fills such a Secret.
      if (found.type !== 'kubernetes.io/service-account-token')
        for (const key of lacking) broken.set(`key ${key} of ${what}`, `The new release's ${what} has no such key.`)
    } else if (before.has(id)) broken.set(what, `The upgrade deletes ${what}, which the pods still need.`)
    else if (!external.has(id)) {
      // A further object may well exist in the cluster. One that replaces the release's own is more likely a wrong name.
      const replaced = needed.find(
        (old) => old.kind === kind && before.has(old.id) && uses(needs, old.id) < uses(needed, old.id),
      )
      if (replaced)
        broken.set(
          what,
          `The pods used ${kind} ${replaced.name}, and neither release has ${name}. If your cluster has it, add it to the input.`,
        )
    }
  }
  return broken
}

function hasClaimTemplate({ spec }: RehearsalObject, name: string): boolean {
  const { volumeClaimTemplates } = (spec ?? {}) as { volumeClaimTemplates?: RehearsalObject[] }
  return listOf(volumeClaimTemplates).some(({ metadata }) => metadata?.name === name)
}

function referencesOf(spec: Partial<PodSpec>): Reference[] {
  const whole = (kind: string, source?: { name?: string; optional?: boolean; items?: KeyToPath[] }): Reference => ({
    kind,
    name: source?.name,
    optional: source?.optional,
    keys: listOf(source?.items).map(({ key }) => key),
  })
  const one = (kind: string, source?: { name?: string; optional?: boolean; key: string }): Reference => ({
    ...whole(kind, source),
    keys: source ? [source.key] : [],
  })
  return [
    { kind: 'ServiceAccount', name: spec.serviceAccountName ?? spec.serviceAccount },
    { kind: 'PriorityClass', name: spec.priorityClassName },
    { kind: 'RuntimeClass', name: spec.runtimeClassName },
    ...listOf(spec.volumes).flatMap(({ secret, configMap, projected, persistentVolumeClaim }) => [
      { ...whole('Secret', secret), name: secret?.secretName },
      whole('ConfigMap', configMap),
      { kind: 'PersistentVolumeClaim', name: persistentVolumeClaim?.claimName },
      ...listOf(projected?.sources).flatMap((each) => [
        whole('Secret', each.secret),
        whole('ConfigMap', each.configMap),
      ]),
    ]),
    ...containersOf(spec).flatMap(({ env, envFrom }) => [
      ...listOf(env).flatMap(({ valueFrom }) => [
        one('Secret', valueFrom?.secretKeyRef),
        one('ConfigMap', valueFrom?.configMapKeyRef),
      ]),
      ...listOf(envFrom).flatMap((each) => [whole('Secret', each.secretRef), whole('ConfigMap', each.configMapRef)]),
    ]),
  ]
}
