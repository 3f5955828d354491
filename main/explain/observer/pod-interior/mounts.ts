import type { StaleMount } from '../../../../preload/contract/topics/pod-interior.ts'
import type { Container, Volume } from '../../../api/generated/types.ts'
import type { ContainerConfig } from '../../../node/cri.ts'
import { expandedCommand } from '../../../node/kubelet/container/environment.ts'
import { isProjected, sameBytes, type ProjectedFile } from '../../../node/kubelet/volumes/projected-directory.ts'
import { volumeFiles } from '../../../node/kubelet/volumes/volume-files.ts'
import type { MachineFiles } from '../../../node/machine-files.ts'
import type { KubeletContext } from './pod-context.ts'

/** The kubelet renews a token on a schedule of its own, so a token is never stale. */
const tokenPaths = ({ projected }: Volume): string[] =>
  projected?.sources?.flatMap(({ serviceAccountToken }) => serviceAccountToken?.path ?? []) ?? []

function keepsOldFiles(
  files: MachineFiles,
  hostPath: string,
  subPath: string,
  payload: readonly ProjectedFile[],
): boolean {
  const base = subPath.replace(/^(\.\/)+|(\/\.?)+$/g, '')
  const wanted = payload.filter(({ path }) => path === base || path.startsWith(`${base}/`))
  if (wanted.length === 0) return files.find(hostPath)?.kind === 'file'
  return wanted.some(({ path, bytes }) => {
    const mounted = hostPath + path.slice(base.length)
    return files.find(mounted)?.kind !== 'file' || !sameBytes(files.read(mounted), bytes)
  })
}

/** The mounts whose files differ from what the kubelet would write now. */
export async function staleMounts(
  spec: Container,
  config: ContainerConfig,
  { pod, sources, dependencies: { files } }: KubeletContext,
): Promise<StaleMount[]> {
  const stale: StaleMount[] = []
  for (const [index, { name, mountPath, subPath: literal, subPathExpr }] of (spec.volumeMounts ?? []).entries()) {
    const volume = pod.spec?.volumes?.find((each) => each.name === name)
    const hostPath = config.mounts.find(({ containerPath }) => containerPath === mountPath)?.hostPath
    if (!volume || !hostPath || !files.find(hostPath)) continue
    const payload = await volumeFiles(pod, volume, sources).catch(() => null)
    if (payload === null) stale.push({ index, state: 'gone' })
    if (!payload) continue
    const subPath = subPathExpr ? expandedCommand([subPathExpr], config.env)[0] : literal
    const tokens = tokenPaths(volume)
    if (subPath && subPath !== '.') {
      const compared = payload.filter(({ path }) => !tokens.includes(path))
      if (!tokens.includes(subPath) && keepsOldFiles(files, hostPath, subPath, compared))
        stale.push({ index, state: 'frozen' })
    } else if (!isProjected(files, hostPath, payload, tokens)) stale.push({ index, state: 'pending' })
  }
  return stale
}
