import { decodeBase64, encodeBase64 } from '../../../main/api/machinery/codec/base64.ts'
import { archiveLimits, chunkBytes } from '../../../preload/contract/checkpoints.ts'
import { call } from '../../shared/bridge/bridge.ts'

/** Long enough for the browser to start the download. */
const revokeAfterMs = 60_000

export function downloadBlob(blob: Blob, fileName: string): void {
  const href = URL.createObjectURL(blob)
  Object.assign(document.createElement('a'), { href, download: fileName }).click()
  setTimeout(() => URL.revokeObjectURL(href), revokeAfterMs)
}

/** Downloads a checkpoint, or the present state. Returns the paths that were left out. */
export async function downloadLab(fileName: string, name?: string): Promise<readonly string[]> {
  const { id, bytes, skipped } = await call('checkpoint.export', name === undefined ? {} : { name })
  const parts: Blob[] = []
  for (let offset = 0; offset <= bytes; offset += chunkBytes) {
    const { data } = await call('checkpoint.download', { id, offset })
    parts.push(new Blob([decodeBase64(data)]))
  }
  downloadBlob(new Blob(parts, { type: 'application/octet-stream' }), fileName)
  return skipped
}

export async function uploadLab(file: File, lab: string): Promise<void> {
  if (file.size > archiveLimits.bytes) throw new Error(`the file is larger than ${archiveLimits.bytes / 1024 ** 3} GiB`)
  const { id } = await call('checkpoint.upload', { data: '' })
  for (let offset = 0; offset < file.size; offset += chunkBytes) {
    const bytes = new Uint8Array(await file.slice(offset, offset + chunkBytes).arrayBuffer())
    await call('checkpoint.upload', { id, data: encodeBase64(bytes) })
  }
  await call('checkpoint.import', { id, lab })
}
