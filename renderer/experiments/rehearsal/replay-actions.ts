import { encodeBase64 } from '../../../main/api/machinery/codec/base64.ts'
import { replayChunkBytes, type ReplayChoice } from '../../../preload/contract/rehearsal-window.ts'
import { replayExtension, replayLimits } from '../../../preload/contract/replay-file.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { saveFile } from '../../shell/files/save.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { useToasts } from '../../shared/stores/toasts.ts'

const notOpened = 'The replay was not opened'

export function openReplay(choice: ReplayChoice): void {
  call('replay.open', choice).catch(reportFailure(notOpened))
}

export function saveReplay(choice: ReplayChoice): void {
  const toasts = useToasts()
  const type = { name: 'Orrery replay', extensions: [replayExtension.slice(1)] }
  call('replay.export', choice)
    .then(({ fileName, content }) => saveFile(content, { title: 'Save replay', fileName, type, isPrivate: true }))
    .then((file) => file && toasts.note('Saved the replay', file), reportFailure('The replay was not saved'))
}

/** Call while handling a click or a key, or the browser shows no picker. */
export function chooseReplayFile(): void {
  const picker = Object.assign(document.createElement('input'), { type: 'file', accept: replayExtension })
  picker.addEventListener('change', () => {
    const file = picker.files?.[0]
    if (file) openFile(file).catch(reportFailure(notOpened))
  })
  picker.click()
}

async function openFile(file: File): Promise<void> {
  if (file.size > replayLimits.bytesMax)
    throw new Error(
      `${file.name} is larger than ${replayLimits.bytesMax / 1_048_576} MiB, the limit for a replay file.`,
    )
  for (let offset = 0; offset === 0 || offset < file.size; offset += replayChunkBytes) {
    const bytes = new Uint8Array(await file.slice(offset, offset + replayChunkBytes).arrayBuffer())
    await call('replay.upload', { offset, data: encodeBase64(bytes) })
  }
  await call('replay.openUploaded', { fileName: file.name })
}
