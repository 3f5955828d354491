import { call } from '../../shared/bridge/bridge.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { hostHas } from '../../shared/bridge/host.ts'

const notOpened = 'Nothing was opened'
const loadUpload = () => import('./upload.ts')

/** Asks for files or a folder, and opens them. Call while handling a click or a key, or a browser shows no picker. */
export function chooseAndOpen(what: 'file' | 'folder' | 'results'): void {
  const report = reportFailure(notOpened)
  if (hostHas('nativeWindow')) return void call('files.choose', { what }).catch(report)
  const picker = document.createElement('input')
  Object.assign(picker, { type: 'file', multiple: true, webkitdirectory: what !== 'file' })
  picker.addEventListener('change', () => {
    const files = [...(picker.files ?? [])]
    if (files.length > 0)
      loadUpload()
        .then(({ uploadFiles }) => uploadFiles(files))
        .catch(report)
  })
  picker.click()
}

/** Call while handling the drop, after which the browser empties `transfer`. */
export function openDropped(transfer: DataTransfer): void {
  const report = reportFailure(notOpened)
  const files = [...transfer.files]
  if (files.length === 0) return
  const paths = files.map((file) => window.orrery?.pathOf(file) ?? '')
  if (paths.every(Boolean)) return void call('files.open', { paths }).catch(report)
  // Only entries give a folder's contents, and a file that is not on disk has none.
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? [])
  loadUpload()
    .then(({ uploadEntries, uploadFiles }) =>
      entries.length === files.length ? uploadEntries(entries) : uploadFiles(files),
    )
    .catch(report)
}
