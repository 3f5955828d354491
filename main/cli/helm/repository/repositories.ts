import { fileLines } from '../../common/file-text.ts'
import { readValuesFile } from '../chart/load.ts'
import type { Helm } from '../helm.ts'
import { toYaml } from '../values.ts'
import { builtInFile, builtInUrl } from './built-in.ts'
import { readIndex, type IndexEntry } from './index-file.ts'

export interface Repository {
  readonly name: string
  readonly url: string
}

export const listPath = (helm: Helm): string =>
  helm.flags.text('repository-config') || `${helm.home('CONFIG')}/repositories.yaml`
export const cachePath = (helm: Helm): string =>
  helm.flags.text('repository-cache') || `${helm.home('CACHE')}/repository`
export const indexPath = (helm: Helm, name: string): string => `${cachePath(helm)}/${name}-index.yaml`

export function repositories(helm: Helm): Repository[] {
  const path = listPath(helm)
  if (!helm.connector.kindOfPath(path)) return []
  const listed = readValuesFile(helm.connector.readFileNow(path), path)['repositories']
  return Array.isArray(listed) ? (listed as Repository[]) : []
}

export function saveRepositories(helm: Helm, list: readonly Repository[]): void {
  helm.machine.write(listPath(helm), toYaml({ apiVersion: '', generated: '0001-01-01T00:00:00Z', repositories: list }))
}

export async function fetchFile({ machine }: Helm, url: string): Promise<Uint8Array> {
  if (!/^https?:\/\//.test(url))
    throw new Error(`could not find protocol handler for: ${url.includes('://') ? url.split(':')[0] : ''}`)
  return url.startsWith(`${builtInUrl}/`) ? builtInFile(url) : machine.download(url)
}

export async function fetchIndex(
  helm: Helm,
  url: string,
): Promise<{ bytes: Uint8Array; charts: Map<string, IndexEntry[]> }> {
  try {
    const bytes = await fetchFile(helm, `${url.replace(/\/+$/, '')}/index.yaml`)
    await helm.machine.pay(bytes.length / 100_000)
    return { bytes, charts: readIndex(fileLines(bytes, 'index.yaml')) }
  } catch (error) {
    throw new Error(
      `looks like "${url}" is not a valid chart repository or cannot be reached: ${(error as Error).message}`,
      { cause: error },
    )
  }
}

export async function refreshIndex(helm: Helm, { name, url }: Repository): Promise<void> {
  helm.machine.write(indexPath(helm, name), (await fetchIndex(helm, url)).bytes)
}

export function cachedIndex(helm: Helm, name: string): Map<string, IndexEntry[]> {
  const path = indexPath(helm, name)
  if (!helm.connector.kindOfPath(path))
    throw new Error(`no cached repo found. (try 'helm repo update'): open ${path}: no such file or directory`)
  return readIndex(fileLines(helm.connector.readFileNow(path), path))
}
