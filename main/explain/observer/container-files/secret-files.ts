import type { Container, Pod } from '../../../api/generated/types.ts'
import { containersOf } from '../../../api/machinery/pod.ts'
import { asTextMask, mask, type TextMask } from '../../../api/machinery/masking/text-mask.ts'
import { withoutSecrets } from '../../../node/runtime/without-secrets.ts'
import type { RunFiles } from '../../../node/runtime/inspection/run-files.ts'

/** A ServiceAccount's token is in no Secret, so a copy of one is known by its form. */
const token = /eyJ[\w-]{8,}(?:\.[\w-]*){0,2}/g

/** Whether a volume's file is a Secret's value or a token. Without the pod, any might be. */
function isSecretFile(pod: Pod | undefined, run: RunFiles, path: string): boolean {
  const root = run.volumeAbove(path)
  if (root === undefined) return false
  if (!pod) return true
  const specs: Container[] = [...containersOf(pod), ...(pod.spec?.ephemeralContainers ?? [])]
  const mount = specs
    .find(({ name }) => name === run.container.config.name)
    ?.volumeMounts?.find(({ mountPath }) => mountPath === run.volumes.get(root)!.containerPath)
  const volume = pod.spec?.volumes?.find(({ name }) => name === mount?.name)
  const sources = volume?.projected?.sources ?? []
  if (!sources.some((each) => each.secret ?? each.serviceAccountToken ?? each.podCertificate)) return !!volume?.secret
  const inVolume = `${mount?.subPath ?? ''}${path.slice(root.length)}`.replace(/^\/(\.\.[^/]+\/)?/, '')
  return !sources.some((each) => (each.configMap ?? each.downwardAPI)?.items?.some((item) => item.path === inVolume))
}

/** The mask for the file at a resolved path. `clusterMask` hides the values of the cluster's Secrets. */
export function fileMask(pod: Pod | undefined, run: RunFiles, path: string, clusterMask: () => TextMask): TextMask {
  if (isSecretFile(pod, run, path)) return asTextMask((text) => text && mask)
  return asTextMask((text) => withoutSecrets(clusterMask()(text.replace(token, mask)), run.container.config.env))
}
