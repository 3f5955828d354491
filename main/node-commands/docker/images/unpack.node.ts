import { DockerError } from '../errors/docker-error.ts'
import type { ImageCatalogue } from '../../../node/runtime/images/catalogue.ts'
import type { ImageLayer, ImageManifest } from '../../../node/runtime/images/image.ts'
import type { LayerEntry } from '../../../node/runtime/images/layers.ts'
import { parseReference } from '../../../node/runtime/images/reference.ts'
import { recogniseBase } from '../../../node/runtime/images/remote/base-recognition.ts'
import { foreignImage } from '../../../node/runtime/images/remote/foreign-image.ts'
import { readLayer } from '../../../node/runtime/images/remote/layer-reader.node.ts'
import { readConfig } from '../../../node/runtime/images/remote/oci-documents.ts'
import { imageLimits, limitsText } from './limits.ts'
import type { Blob, OciImage } from './oci-image.ts'

/** Reads a tar or gzipped tar outside virtual time, and subtracts its size from `remaining`. */
export async function unpackLayer(blob: Blob, remaining = { ...imageLimits }): Promise<readonly LayerEntry[]> {
  const read = await readLayer(blob.bytes, blob.digest, remaining)
  if ('problem' in read) {
    const why =
      read.problem === 'damaged' ? read.message : read.problem === 'digest' ? 'wrong digest' : `more than ${limitsText}`
    throw new DockerError(`failed to extract layer ${blob.digest}: ${why}`)
  }
  remaining.bytes -= read.unpackedBytes
  remaining.entries -= read.entries.length
  return read.entries
}

/** Converts an OCI image to the runtime's form. Runs outside virtual time. */
export async function unpackImage(catalogue: ImageCatalogue, image: OciImage): Promise<ImageManifest> {
  const document = readConfig(image.config.bytes)
  const base = recogniseBase(document, image.layers.length)
  const remaining = { ...imageLimits }
  const layers: ImageLayer[] = []
  for (const [index, blob] of image.layers.entries()) {
    const entries = index < (base?.layers ?? 0) ? undefined : await unpackLayer(blob, remaining)
    layers.push({ digest: blob.digest, sizeBytes: blob.size, ...(entries && { entries }) })
  }
  const parts = { digest: image.manifest.digest, id: image.config.digest, config: document.config, base, layers }
  const unpacked = foreignImage(catalogue, parseReference('localhost/unnamed')!, { ...parts, omitted: undefined })
  const builtIn = base?.exact && catalogue.find(parseReference(unpacked.builtInBase!)!)
  if (!builtIn) return unpacked
  // On a node, the base's own layers replace the empty first layer.
  const all = [...builtIn.layers, ...layers.slice(1)]
  return { ...unpacked, layers: all, sizeBytes: all.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) }
}
