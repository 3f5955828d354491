import type { Pod } from '../../../api/generated/types.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { ObjectKey } from './start-state.ts'

type Data = Readonly<Record<string, string>>

export function dataOf(object: KubeObject | undefined): Data {
  return (object as { data?: Data } | undefined)?.data ?? {}
}

/** Identifies a running pod until one of its containers restarts. */
export function runOf({ metadata, status }: Pod): string | undefined {
  const containers = status?.containerStatuses ?? []
  if (containers.length === 0 || !containers.every(({ state }) => state?.running)) return undefined
  return `${metadata.uid} ${containers.map(({ restartCount }) => restartCount).join()}`
}

/** The keys of a ConfigMap's or Secret's data that the pod's containers read only when they start. */
export function readAtStart({ spec }: Pod, { resource, name }: ObjectKey, data: Data): string[] {
  const isSecret = resource === 'secrets'
  return (spec?.containers ?? []).flatMap(({ env = [], envFrom = [], volumeMounts = [] }) => [
    ...env.flatMap(({ valueFrom }) => {
      const reference = isSecret ? valueFrom?.secretKeyRef : valueFrom?.configMapKeyRef
      return reference?.name === name ? [reference.key] : []
    }),
    ...envFrom
      .filter((source) => (isSecret ? source.secretRef : source.configMapRef)?.name === name)
      .flatMap(({ prefix = '' }) => Object.keys(data).filter((key) => !env.some((it) => it.name === prefix + key))),
    ...volumeMounts.flatMap(({ name: volumeName, subPath }) => {
      const { secret, configMap } = spec?.volumes?.find((volume) => volume.name === volumeName) ?? {}
      if (!subPath || (isSecret ? secret?.secretName : configMap?.name) !== name) return []
      return [(secret ?? configMap)!.items?.find(({ path }) => path === subPath)?.key ?? subPath]
    }),
  ])
}
