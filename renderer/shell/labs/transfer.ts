import { encodeBase64 } from '../../../main/api/machinery/codec/base64.ts'
import { archiveLimits } from '../../../preload/contract/checkpoints.ts'
import { chunkBytes } from '../../../preload/contract/files.ts'
import { call } from '../../shared/bridge/bridge.ts'

export async function uploadLab(file: File, lab: string): Promise<void> {
  if (file.size > archiveLimits.bytes) throw new Error(`the file is larger than ${archiveLimits.bytes / 1024 ** 3} GiB`)
  const { id } = await call('checkpoint.upload', { data: '' })
  for (let offset = 0; offset < file.size; offset += chunkBytes) {
    const bytes = new Uint8Array(await file.slice(offset, offset + chunkBytes).arrayBuffer())
    await call('checkpoint.upload', { id, data: encodeBase64(bytes) })
  }
  await call('checkpoint.import', { id, lab })
}
