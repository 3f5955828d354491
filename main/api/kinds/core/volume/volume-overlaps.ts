/** Warnings for files in one volume whose paths are equal or nested. */
import type { Volume, VolumeProjection } from '../../../generated/types.ts'
import { quote } from '../../../machinery/go-text.ts'

interface VirtualFile {
  readonly path: string
  /** The projected volume source that provides the file, or '' for other volumes. */
  readonly source: string
}

type Items = readonly { readonly path?: string }[]

export function overlapWarnings(volumes: readonly Volume[] | undefined): string[] {
  return (volumes ?? []).flatMap((volume) => {
    const { configMap, secret, downwardAPI, projected, name } = volume
    const warned = (described: string, files: readonly VirtualFile[]): string[] =>
      overlapsOf(files).map((overlap) => `volume ${quote(name)} (${described}): overlapping paths: ${overlap}`)
    return [
      ...warned(`ConfigMap ${quote(configMap?.name ?? '')}`, filesOf(configMap?.items)),
      ...warned(`Secret ${quote(secret?.secretName ?? '')}`, filesOf(secret?.items)),
      ...warned('DownwardAPI', filesOf(downwardAPI?.items)),
      ...(projected?.sources ?? []).flatMap((source) =>
        Object.values(source).some((part) => part != null)
          ? []
          : [`volume ${quote(name)} (Projected) has no sources provided`],
      ),
      ...warned('Projected', (projected?.sources ?? []).flatMap(projectedFiles)),
    ]
  })
}

function filesOf(items: Items | undefined, source = ''): VirtualFile[] {
  return (items ?? []).map(({ path = '' }) => ({ path, source }))
}

function projectedFiles({
  configMap,
  secret,
  downwardAPI,
  serviceAccountToken: token,
}: VolumeProjection): VirtualFile[] {
  if (configMap?.items) return filesOf(configMap.items, `ConfigMap ${quote(configMap.name ?? '')}`)
  if (secret?.items) return filesOf(secret.items, `Secret ${quote(secret.name ?? '')}`)
  if (downwardAPI?.items) return filesOf(downwardAPI.items, 'DownwardAPI')
  return token ? [{ path: token.path ?? '', source: 'ServiceAccountToken' }] : []
}

function overlapsOf(given: readonly VirtualFile[]): string[] {
  const files = given
    .map(({ path, source }) => ({ path: path.replace(/\/+$/, ''), source }))
    .filter(({ path }) => path !== '')
  const isBelow = (a: VirtualFile, b: VirtualFile): boolean => `${a.path}/`.startsWith(`${b.path}/`)
  return files.flatMap((file, index) =>
    files
      .slice(0, index)
      .flatMap((earlier) =>
        isBelow(file, earlier) || isBelow(earlier, file) ? [`${text(file)} with ${text(earlier)}`] : [],
      ),
  )
}

function text({ path, source }: VirtualFile): string {
  return source ? `${quote(path)} (${source})` : quote(path)
}
