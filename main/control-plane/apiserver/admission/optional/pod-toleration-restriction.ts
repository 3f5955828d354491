import type { Pod, Toleration } from '../../../../api/generated/types.ts'
import { parseJson } from '../../../../api/machinery/codec/json.ts'
import { podQosClass } from '../../../../api/kinds/core/pod/pod-qos.ts'
import type { KubeObject } from '../../../../api/machinery/object.ts'
import { failure, notFound, StatusError } from '../../../../api/machinery/status-error.ts'
import type { TolerationSettings } from '../../configuration/admission-file.ts'
import { targetsResource } from '../admission.ts'
import type { AdmissionAttributes, AdmissionPlugin } from '../admission.ts'
import { includes, mergedTolerations } from '../tolerations.ts'

const annotations = {
  default: 'scheduler.alpha.kubernetes.io/defaultTolerations',
  whitelist: 'scheduler.alpha.kubernetes.io/tolerationsWhitelist',
} as const
const memoryPressure: Toleration = {
  key: 'node.kubernetes.io/memory-pressure',
  operator: 'Exists',
  effect: 'NoSchedule',
}

type Find = (name: string) => KubeObject | undefined | Promise<KubeObject | undefined>

/**
 * Adds the namespace's default tolerations to new pods, and rejects tolerations outside its whitelist. The plugin's
 * configuration applies to namespaces without the annotations.
 */
export function podTolerationRestriction(namespace: Find, settings: TolerationSettings): AdmissionPlugin {
  const check = async (attributes: AdmissionAttributes): Promise<void> => {
    const { tolerations = [] } = (attributes.object as Pod).spec ?? {}
    if (tolerations.length === 0) return
    const own = annotated(await find(attributes.namespace), 'whitelist')
    const allowed = own ?? settings.whitelist ?? []
    if (allowed.length === 0 || tolerations.every((toleration) => allowed.some((each) => includes(each, toleration))))
      return
    throw plain(
      `pod tolerations (possibly merged with namespace default tolerations) conflict with its ${own ? 'namespace' : 'cluster'} whitelist`,
    )
  }
  const find = async (name: string): Promise<KubeObject> => {
    const found = await namespace(name)
    if (!found) throw notFound({ group: '', resource: 'namespaces' }, name)
    return found
  }
  return {
    name: 'PodTolerationRestriction',
    handles: (attributes) =>
      targetsResource(attributes, '', 'pods') &&
      (attributes.operation === 'CREATE' || attributes.operation === 'UPDATE'),
    async admit(attributes) {
      const { spec } = attributes.object as Pod
      if (!spec) return
      const more =
        attributes.operation === 'CREATE'
          ? [...(annotated(await find(attributes.namespace), 'default') ?? settings.default ?? [])]
          : []
      if (podQosClass(spec) !== 'BestEffort') more.push(memoryPressure)
      if (more.length > 0) spec.tolerations = mergedTolerations([...(spec.tolerations ?? []), ...more])
      await check(attributes)
    },
    validate: check,
  }
}

/** Parses the tolerations in a namespace annotation. Returns undefined if the annotation is absent. */
function annotated({ metadata }: KubeObject, which: keyof typeof annotations): readonly Toleration[] | undefined {
  const text = metadata.annotations?.[annotations[which]]
  if (text === undefined) return undefined
  if (text === '') return []
  try {
    return parseJson(text) as readonly Toleration[]
  } catch (error) {
    throw plain((error as Error).message)
  }
}

/** A plain Go error, which upstream returns as a 500 Status without a reason. */
function plain(message: string): StatusError {
  return new StatusError(failure(500, '', message))
}
