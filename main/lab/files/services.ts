import { basename } from 'node:path'
import { BridgeError } from '../../../preload/contract/bridge.ts'
import type { FileCalls, FileStreams, OpenedFile } from '../../../preload/contract/files.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import { rethrow } from '../errors/rethrow.ts'
import type { FileDialogs } from '../host/file-dialogs.ts'
import { saveFile } from '../host/save-file.ts'

export interface FileServices {
  readonly calls: Pick<LabServices['calls'], keyof FileCalls>
  readonly streams: Pick<LabServices['streams'], keyof FileStreams>
  open(paths: readonly string[]): void
}

export function fileServices(
  dialogs: Partial<FileDialogs>,
  openReplay: (path: string) => Promise<boolean>,
): FileServices {
  const listeners = new Set<(file: OpenedFile | null) => void>()
  let opened: OpenedFile | null = null
  let lastId = 0
  const show = (file: OpenedFile | null): void => {
    opened = file
    for (const listener of listeners) listener(file)
  }
  const open = ([path]: readonly string[]): void => {
    if (path === undefined) return
    openReplay(path).catch(({ message }: Error) =>
      show({ id: ++lastId, name: basename(path), type: 'refused', problems: [message] }),
    )
  }
  return {
    calls: {
      'files.choose': async ({ what }) => {
        const { chooseFiles, chooseFolder } = dialogs
        if (!chooseFiles || !chooseFolder)
          throw new BridgeError({ code: 'unsupported', message: 'only the desktop app has dialogs' })
        open(
          what === 'folder' ? [(await chooseFolder('Open folder')) ?? []].flat() : await chooseFiles('Open file', []),
        )
        return null
      },
      'files.save': async ({ data, isPrivate, ...dialog }) => {
        if (!dialogs.chooseSavePath)
          throw new BridgeError({ code: 'unsupported', message: 'only the desktop app has dialogs' })
        const path = await dialogs.chooseSavePath(dialog)
        if (path !== null) await saveFile(path, Buffer.from(data, 'base64'), { isPrivate }).catch(rethrow)
        return path
      },
      'files.close': ({ id }) => (opened?.id === id && show(null), null),
    },
    streams: {
      'files.state': (_, emit) => {
        emit(opened)
        listeners.add(emit)
        return () => listeners.delete(emit)
      },
    },
    open,
  }
}
