import type { Container, Pod } from '../../../api/generated/types.ts'
import { volumeSourceOf } from '../../../api/machinery/pod.ts'
import type { Declared, EnvironmentVariable } from '../../cri.ts'

const nothing: Declared = { env: [], mounts: [] }

/** What the manifest gives a container, without service links and the ServiceAccount's automatic mount. */
export function declaredOf(pod: Pod, container: Container, environment: readonly EnvironmentVariable[]): Declared {
  const env = environment.flatMap(({ name, display }) =>
    display ? { name, value: display.value, source: display.source } : [],
  )
  const mounts = (container.volumeMounts ?? [])
    .filter(({ name }) => !name.startsWith('kube-api-access-'))
    .map(({ name, mountPath, readOnly = false, subPath, subPathExpr }) => {
      const volume = pod.spec?.volumes?.find((each) => each.name === name) ?? { name }
      // An expression stays unexpanded, because it may refer to a Secret.
      const part = subPathExpr || subPath
      const source = volumeSourceOf(volume)
      return {
        path: mountPath,
        source: `${source.type}${source.isUnnamed ? ' volume' : ''} ${source.name}${part ? `, subPath ${part}` : ''}`,
        ...(volume.configMap && !volume.configMap.optional && { isConfigMap: true as const }),
        readOnly:
          readOnly ||
          volume.persistentVolumeClaim?.readOnly === true ||
          (volume.configMap ?? volume.secret ?? volume.projected ?? volume.downwardAPI ?? volume.image) !== undefined,
      }
    })
  return env.length + mounts.length === 0 ? nothing : { env, mounts }
}
