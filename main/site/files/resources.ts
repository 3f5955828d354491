import { fetchSiteFile } from '../../../preload/contract/site-files.ts'
import { productFolder } from '../folders.ts'
import { files } from './memory-files.ts'

/** Unpacks the product's lessons, cards and manifests, which the lab reads synchronously. */
export async function fetchResources(url: URL): Promise<void> {
  const response = await fetchSiteFile(url)
  const unpacked = new Response(response.body!.pipeThrough(new DecompressionStream('gzip')))
  const encoder = new TextEncoder()
  for (const [name, text] of Object.entries((await unpacked.json()) as Record<string, string>)) {
    const path = `${productFolder}/${name}`
    files.apply({ type: 'file', path, mode: 0o644, modifiedAt: 0, offset: 0, bytes: encoder.encode(text) })
  }
}
