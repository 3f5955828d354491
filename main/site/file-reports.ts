import { fileWaits } from '../../preload/contract/site-files.ts'
import type { FileReport } from '../../preload/contract/site.ts'
import { scope } from './scope.ts'

const post = (report: FileReport): void => scope.postMessage(report)

/** Tells the page which of the site's files this worker has loaded, and why it waits for one. */
export function reportFiles(): void {
  new PerformanceObserver((list) => {
    for (const { name } of list.getEntries()) post({ type: 'loaded', url: name })
  }).observe({ type: 'resource', buffered: true })
  fileWaits.onChange = (wait) => post({ type: 'file-wait', wait })
}
