import { fetchSiteFile } from '../../../preload/contract/site-files.ts'
import { productFolder } from '../folders.ts'
import { files } from './memory-files.ts'

export type ResourcePart = 'start' | 'lessons' | 'exam' | 'example'

/** The archives' names beside the workers' chunks, from the build. */
declare const RESOURCE_FILES: Readonly<Record<ResourcePart, string>>

const loads: Partial<Record<ResourcePart, Promise<void>>> = {}

/** Unpacks the product's lessons, cards and manifests, which the lab reads synchronously. */
export function loadResources(part: ResourcePart): Promise<void> {
  return (loads[part] ??= unpack(new URL(RESOURCE_FILES[part], import.meta.url)))
}

async function unpack(url: URL): Promise<void> {
  const response = await fetchSiteFile(url)
  const unpacked = new Response(response.body!.pipeThrough(new DecompressionStream('gzip')))
  const encoder = new TextEncoder()
  for (const [name, text] of Object.entries((await unpacked.json()) as Record<string, string>)) {
    const path = `${productFolder}/${name}`
    files.apply({ type: 'file', path, mode: 0o644, modifiedAt: 0, offset: 0, bytes: encoder.encode(text) })
  }
}
