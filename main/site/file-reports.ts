import { isMissingFile, type FileReport } from '../../preload/contract/site.ts'
import { scope } from './scope.ts'

const post = (report: FileReport): void => scope.postMessage(report)

/** Tells the page which of the site's files this worker has loaded, and when one is missing. */
export function reportFiles(): void {
  new PerformanceObserver((list) => {
    for (const { name } of list.getEntries()) post({ type: 'loaded', url: name })
  }).observe({ type: 'resource', buffered: true })
  scope.addEventListener('vite:preloadError', ({ payload }) => isMissingFile(payload) && post({ type: 'missing' }))
}
