/** A CSI driver, its sidecars and the kubelet meet at sockets. A wrong path makes them wait without failing. */
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { isNear } from '../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code } from '../diagnosis.ts'
import { containersOf } from '../pod-settings.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { podField } from '../suspects.ts'
import { withoutValue } from './advice.ts'

const registry = '/var/lib/kubelet/plugins_registry'

/** A socket's path in a container, and the volume's file that it leads to. */
interface Socket {
  readonly container: string
  readonly path: string
  readonly volume: number
  readonly file: string | undefined
  readonly suspects: readonly [Suspect, Suspect]
}

/**
 * Finds a wrong socket path in a driver's pod. Returns undefined if all containers use one socket that the kubelet can
 * find.
 */
export function socketMismatch(
  pod: Stored<'Pod'>,
  snapshot: Snapshot,
): { why: Prose; suspects: readonly Suspect[] } | undefined {
  const volumes = pod.spec?.volumes ?? []
  const flags = containersOf(pod).flatMap(({ container, path }) =>
    (container.args ?? []).map((arg, index) => {
      const expanded = arg.replace(
        /\$\((\w+)\)/g,
        (all, name) => container.env?.find((each) => each.name === name)?.value ?? all,
      )
      const [, name, value = ''] = /^--?([\w-]+)=(?:unix:(?:\/\/)?)?(\/.*)$/.exec(expanded) ?? []
      return { container, path, name, value, suspect: podField(pod, [...path, 'args', index], snapshot) }
    }),
  )
  const sockets = flags
    .filter(({ name }) => name === 'endpoint' || name === 'csi-address')
    .map(({ container, path, value, suspect }): Socket => {
      const mount = container.volumeMounts?.find(({ mountPath }) => value.startsWith(mountPath.replace(/\/?$/, '/')))
      const volume = volumes.findIndex(({ name }) => name === mount?.name)
      const file = mount && `/${value.slice(mount.mountPath.length)}`.replace(/^\/+/, '/')
      const mounts = withoutValue(podField(pod, [...path, 'volumeMounts'], snapshot))
      return { container: container.name, path: value, volume, file, suspects: [suspect, mounts] }
    })
  const outside = sockets.length > 1 ? sockets.find(({ file }) => file === undefined) : undefined
  if (outside)
    return {
      why: prose`container ${code(outside.container)} uses socket ${code(outside.path)}, which is not in any of its volumes`,
      suspects: outside.suspects,
    }
  const [first] = sockets
  const other = sockets.find(({ volume, file }) => volume !== first?.volume || file !== first.file)
  if (first && other)
    return {
      why: prose`container ${code(first.container)} uses socket ${code(first.path)}, but container ${code(other.container)} uses a different socket, ${code(other.path)}`,
      suspects: [other.suspects[0], first.suspects[0]],
    }
  const advertised = flags.find(({ name }) => name === 'kubelet-registration-path')
  const folder = first && volumes[first.volume]?.hostPath?.path.replace(/\/$/, '')
  if (!advertised || !first || folder === undefined) return undefined
  const hostPath = (index: number): Suspect => podField(pod, ['spec', 'volumes', index, 'hostPath', 'path'], snapshot)
  if (advertised.value !== folder + first.file)
    return {
      why: prose`it tells the kubelet to call ${code(advertised.value)}, but its socket on the node is ${code(folder + first.file)}`,
      suspects: [advertised.suspect, hostPath(first.volume)],
    }
  const mount = advertised.container.volumeMounts?.find(({ mountPath }) => mountPath === '/registration')
  const index = volumes.findIndex(({ name }) => name === mount?.name)
  const given = volumes[index]?.hostPath?.path ?? ''
  if (!mount && !flags.some(({ name }) => name === 'plugin-registration-path'))
    return {
      why: prose`container ${code(advertised.container.name)} has no volume at ${code('/registration')}. The kubelet discovers the driver through that volume`,
      suspects: [withoutValue(podField(pod, [...advertised.path, 'volumeMounts'], snapshot))],
    }
  return isNear(given.replace(/\/$/, ''), registry)
    ? {
        why: prose`it registers in ${code(given)}, but the kubelet watches ${code(registry)}`,
        suspects: [hostPath(index)],
      }
    : undefined
}
