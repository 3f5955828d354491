/** Pod-mutating admission plugins that are disabled by default. */
import type { Pod, Toleration } from '../../../../api/generated/types.ts'
import { isExtendedResource } from '../../../../api/kinds/core/resources/resource-names.ts'
import type { KubeObject } from '../../../../api/machinery/object.ts'
import { targetsResource, admissionForbidden } from '../admission.ts'
import type { AdmissionAttributes, AdmissionPlugin } from '../admission.ts'

function writesPod(attributes: AdmissionAttributes): boolean {
  return (
    targetsResource(attributes, '', 'pods') && (attributes.operation === 'CREATE' || attributes.operation === 'UPDATE')
  )
}

function containersOf({ spec }: Pod): { image?: string; imagePullPolicy?: string }[] {
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? []), ...(spec?.ephemeralContainers ?? [])]
}

/** Forces `imagePullPolicy: Always`, so a pod cannot use a cached image without credentials for it. */
export const alwaysPullImages: AdmissionPlugin = {
  name: 'AlwaysPullImages',
  handles: writesPod,
  admit({ object, oldObject }) {
    const pod = object as Pod
    const known = new Set(oldObject ? containersOf(oldObject as Pod).map(({ image }) => image) : [])
    if (oldObject && containersOf(pod).every(({ image }) => known.has(image))) return
    for (const container of containersOf(pod)) container.imagePullPolicy = 'Always'
    for (const { image } of pod.spec?.volumes ?? []) if (image) image.pullPolicy = 'Always'
  },
}

/**
 * Adds a toleration for each extended resource that a pod requests, so nodes with that resource can be tainted against
 * other pods.
 */
export const extendedResourceToleration: AdmissionPlugin = {
  name: 'ExtendedResourceToleration',
  handles: writesPod,
  admit({ object }) {
    const { spec } = object as Pod
    if (!spec) return
    const wanted = new Set(
      [...spec.containers, ...(spec.initContainers ?? [])]
        .flatMap(({ resources }) => Object.keys(resources?.requests ?? {}))
        .filter(isExtendedResource),
    )
    const tolerations = spec.tolerations ?? []
    const missing = [...wanted]
      .sort()
      .filter(
        (key) =>
          !tolerations.some((each) => each.key === key && each.operator === 'Exists' && each.effect === 'NoSchedule'),
      )
    if (missing.length > 0)
      spec.tolerations = [
        ...tolerations,
        ...missing.map((key): Toleration => ({ key, operator: 'Exists', effect: 'NoSchedule' })),
      ]
  },
}

const selectorAnnotation = 'scheduler.alpha.kubernetes.io/node-selector'

/** Parses labels of the form `a=b, c=d`. */
function labelsOf(text: string): Readonly<Record<string, string>> {
  return Object.fromEntries(
    text
      .split(',')
      .filter((pair) => pair.trim() !== '')
      .map((pair) => pair.split('=').map((part) => part.trim()) as [string, string]),
  )
}

/**
 * Merges the node selector from the namespace's annotation into new pods. In the plugin's configuration,
 * `clusterDefaultNodeSelector` is the fallback, and a key named after a namespace lists the labels that its pods may
 * select.
 */
export function podNodeSelector(
  namespace: (name: string) => KubeObject | undefined,
  selectors: Readonly<Record<string, string>>,
): AdmissionPlugin {
  return {
    name: 'PodNodeSelector',
    handles: (attributes) => targetsResource(attributes, '', 'pods') && attributes.operation === 'CREATE',
    admit(attributes) {
      const { spec } = attributes.object as Pod
      if (!spec) return
      const wanted = labelsOf(
        namespace(attributes.namespace)?.metadata.annotations?.[selectorAnnotation] ??
          selectors['clusterDefaultNodeSelector'] ??
          '',
      )
      const own = spec.nodeSelector ?? {}
      if (Object.entries(wanted).some(([key, value]) => own[key] !== undefined && own[key] !== value))
        throw admissionForbidden(attributes, 'pod node label selector conflicts with its namespace node label selector')
      const all = { ...wanted, ...own }
      const allowed = labelsOf(selectors[attributes.namespace] ?? '')
      if (Object.keys(allowed).length > 0 && Object.entries(all).some(([key, value]) => allowed[key] !== value))
        throw admissionForbidden(attributes, 'pod node label selector labels conflict with its namespace whitelist')
      if (Object.keys(all).length > 0) spec.nodeSelector = all
    },
  }
}
