import { tarMembers } from '../../kernel/tar/reader.ts'
import { productFolder } from '../folders.ts'
import { files } from './memory-files.ts'

/** Unpacks the product's lessons, cards and manifests, which the lab reads synchronously. */
export async function fetchResources(url: URL): Promise<void> {
  const response = await fetch(url)
  if (!response.ok) throw new Error(`${url.href} did not load (status ${response.status})`)
  const archive = await new Response(response.body!.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer()
  for (const { name, mode, bytes } of tarMembers(new Uint8Array(archive))) {
    files.apply({ type: 'file', path: `${productFolder}/${name}`, mode, modifiedAt: 0, offset: 0, bytes })
  }
}
