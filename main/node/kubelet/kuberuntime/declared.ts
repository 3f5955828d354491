import type { Container, Pod, Volume } from '../../../api/generated/types.ts'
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
      return {
        path: mountPath,
        source: `${sourceOf(volume)}${part ? `, subPath ${part}` : ''}`,
        ...(volume.configMap && !volume.configMap.optional && { isConfigMap: true as const }),
        readOnly:
          readOnly ||
          volume.persistentVolumeClaim?.readOnly === true ||
          (volume.configMap ?? volume.secret ?? volume.projected ?? volume.downwardAPI ?? volume.image) !== undefined,
      }
    })
  return env.length + mounts.length === 0 ? nothing : { env, mounts }
}

function sourceOf({ name, ...source }: Volume): string {
  if (source.configMap) return `ConfigMap ${source.configMap.name}`
  if (source.secret) return `Secret ${source.secret.secretName}`
  if (source.persistentVolumeClaim) return `PersistentVolumeClaim ${source.persistentVolumeClaim.claimName}`
  if (source.hostPath) return `hostPath ${source.hostPath.path}`
  return `${Object.keys(source)[0] ?? 'emptyDir'} volume ${name}`
}
