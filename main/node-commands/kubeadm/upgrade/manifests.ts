import type { Pod } from '../../../api/generated/types.ts'
import { formatYaml } from '../../../api/machinery/codec/yaml-format.ts'
import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { releases, type Release } from '../../../api/machinery/releases.ts'
import type { ClusterConfiguration } from '../cluster-configuration.ts'
import { manifestPath } from '../phases/control-plane.ts'
import type { Run } from '../run.ts'
import { controlPlaneManifests } from '../static-pods.ts'
import { tagOf } from './cluster-state.ts'

export interface ManifestChange {
  readonly component: string
  readonly path: string
  readonly before: string
  readonly after: string
  /** The image tags before and after. */
  readonly from: string
  readonly to: string
}

/**
 * What an upgrade does to a static pod manifest. Real kubeadm discards edits, and keeps settings in `extraArgs`. Those
 * are not simulated, so an edited manifest keeps its edits and only gets the new image.
 */
export function manifestChange(run: Run, { spec, version }: ClusterConfiguration, component: string): ManifestChange {
  const path = manifestPath(component)
  const before = run.read(path)
  const pod = readPod(path, before)
  const { image = '', command = [] } = pod.spec!.containers[0]!
  const etcdMembers = /^--initial-cluster=(.*)/m.exec(command.join('\n'))?.[1]!.split(',').slice(0, -1) ?? []
  const generated = (version: string, kubeadm: Release): Pod =>
    controlPlaneManifests(spec, run.environment.machine, { version, kubeadm, etcdMembers })[`${component}.yaml`] as Pod
  const next = generated(version, run.release)
  const nextImage = next.spec!.containers[0]!.image!
  const text = formatYaml(pod)
  const isUnedited = releases.some((release) => formatYaml(generated(tagOf(image), release)) === text)
  if (!isUnedited && image !== nextImage)
    run.context.notSimulated(
      `kubeadm's reset of your edits to ${path}`,
      'the edits are kept and only the image changes; real kubeadm would discard them',
      { manual: 'upgrading.md#limits' },
    )
  const after = isUnedited ? formatYaml(next) : before.replaceAll(image, nextImage)
  return { component, path, before, after, from: tagOf(image), to: tagOf(nextImage) }
}

function readPod(path: string, text: string): Pod {
  try {
    const pod = parseYaml(text) as Pod | null
    const container = pod?.spec?.containers?.[0]
    if (!container?.image || typeof container.image !== 'string' || !Array.isArray(container.command ?? []))
      throw new Error('it has no container with an image')
    return pod!
  } catch (cause) {
    throw new Error(`failed to unmarshal manifest for "${path}": ${(cause as Error).message}`, { cause })
  }
}
