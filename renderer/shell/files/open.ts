import { call } from '../../shared/bridge/bridge.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'

/** Asks for files or a folder, and opens them. Call while handling a click or a key, or a browser shows no picker. */
export function chooseAndOpen(what: 'file' | 'folder'): void {
  call('files.choose', { what }).catch(reportFailure('Nothing was opened'))
}
