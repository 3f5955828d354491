import { decodeBase64, encodeBase64 } from '../../../main/api/machinery/codec/base64.ts'
import type { CopyReport } from '../../../preload/contract/checkpoints.ts'
import { chunkBytes, type SaveRequest } from '../../../preload/contract/files.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { hostHas } from '../../shared/bridge/host.ts'

/** Long enough for the browser to start the download. */
const revokeAfterMs = 60_000

function download(parts: BlobPart[], fileName: string): string {
  const href = URL.createObjectURL(new Blob(parts, { type: 'application/octet-stream' }))
  Object.assign(document.createElement('a'), { href, download: fileName }).click()
  setTimeout(() => URL.revokeObjectURL(href), revokeAfterMs)
  return fileName
}

/** Resolves with the path that the desktop app wrote, the name that a browser downloads, or null after Cancel. */
export async function saveFile(content: Blob | string, request: SaveRequest): Promise<string | null> {
  if (!hostHas('nativeWindow')) return download([content], request.fileName)
  const bytes = new Uint8Array(await new Blob([content]).arrayBuffer())
  return call('files.save', { ...request, data: encodeBase64(bytes) })
}

/** Like `saveFile`, for a checkpoint or the lab's present state, which the lab writes itself. */
export async function saveLab(name?: string): Promise<(CopyReport & { readonly file: string }) | null> {
  const exported = await call('checkpoint.export', name === undefined ? {} : { name })
  if (!exported?.download) return exported
  const { id, bytes } = exported.download
  const parts: Blob[] = []
  for (let offset = 0; offset <= bytes; offset += chunkBytes) {
    const { data } = await call('checkpoint.download', { id, offset })
    parts.push(new Blob([decodeBase64(data)]))
  }
  download(parts, exported.file)
  return exported
}
