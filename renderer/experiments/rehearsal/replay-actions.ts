import type { ReplayChoice } from '../../../preload/contract/rehearsal-window.ts'
import { replayExtension } from '../../../preload/contract/replay-file.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { saveFile } from '../../shell/files/save.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { useToasts } from '../../shared/stores/toasts.ts'

export function openReplay(choice: ReplayChoice): void {
  call('replay.open', choice).catch(reportFailure('The replay was not opened'))
}

export function saveReplay(choice: ReplayChoice): void {
  const toasts = useToasts()
  const type = { name: 'Orrery replay', extensions: [replayExtension.slice(1)] }
  call('replay.export', choice)
    .then(async ({ fileName, content, note }) => {
      const file = await saveFile(content, { title: 'Save replay', fileName, type, isPrivate: true })
      if (file) toasts.note('Saved the replay', note ? `${file}. ${note}` : file)
    })
    .catch(reportFailure('The replay was not saved'))
}
