import { encodeBase64 } from '../../../main/api/machinery/codec/base64.ts'
import { chunkBytes, fileLimits } from '../../../preload/contract/files.ts'
import { call } from '../../shared/bridge/bridge.ts'

interface Chosen {
  readonly path: string
  readonly file: File
}

/** Large, and part of nothing that Orrery opens. */
const skippedFolders = ['.git', 'node_modules']

/** Sends the files of a picker, where those of a folder carry their paths. */
export function uploadFiles(files: readonly File[]): Promise<void> {
  const chosen = files.map((file) => ({ path: file.webkitRelativePath || file.name, file }))
  return upload(chosen.filter(({ path }) => !path.split('/').some((name) => skippedFolders.includes(name))))
}

/** Sends dropped files and folders. */
export async function uploadEntries(entries: readonly FileSystemEntry[]): Promise<void> {
  const chosen: Chosen[] = []
  const add = async (entry: FileSystemEntry): Promise<void> => {
    // One file past the limit is enough to be refused.
    if (chosen.length > fileLimits.files) return
    if (entry.isFile) {
      const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject))
      return void chosen.push({ path: entry.fullPath.slice(1), file })
    }
    if (skippedFolders.includes(entry.name)) return
    const reader = (entry as FileSystemDirectoryEntry).createReader()
    const next = (): Promise<FileSystemEntry[]> => new Promise((resolve, reject) => reader.readEntries(resolve, reject))
    for (let batch = await next(); batch.length > 0; batch = await next()) for (const each of batch) await add(each)
  }
  for (const entry of entries) await add(entry)
  return upload(chosen)
}

async function upload(chosen: readonly Chosen[]): Promise<void> {
  const files = chosen.slice(0, fileLimits.files + 1).map(({ path, file }) => ({ path, bytes: file.size }))
  const id = await call('files.beginUpload', { files })
  if (id === null) return
  try {
    for (const [index, { file }] of chosen.entries()) {
      for (let offset = 0; offset === 0 || offset < file.size; offset += chunkBytes) {
        const data = encodeBase64(new Uint8Array(await file.slice(offset, offset + chunkBytes).arrayBuffer()))
        if (!(await call('files.upload', { id, index, data }))) return
      }
    }
  } catch (error) {
    await call('files.close', { id })
    throw error
  }
  await call('files.finishUpload', { id })
}
