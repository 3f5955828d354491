import { fileWaits } from '../../preload/contract/site-files.ts'
import { supersededProblem } from '../../preload/contract/site.ts'
import { failure, lostConnection, missingFile, reportSilence, storageProblem } from './failures.ts'
import { keepStorage } from './keep-storage.ts'
import { LabWorker, type LabReport } from './lab-worker.ts'
import { followLesson, linkInAddress, openLink } from './link.ts'
import { yieldOnDemand } from './one-tab.ts'
import { hideScreen, setNotice, showFinalScreen, showLoading, type Message } from './screens.ts'
import type { TabLock } from './tab-lock.ts'

/** The window's part of the progress bar. The workers' files share the rest by size. */
const windowShare = 0.2

/** Starts the lab's worker, then the link's lesson and the window. */
export async function runLab(lock: TabLock): Promise<void> {
  const bar = showLoading()
  const advance = (share: number): void => void (bar.value += share)
  const awaited = new Map(SITE_FILES.startup.map(({ path, bytes }) => [new URL(path, location.href).href, bytes]))
  const totalBytes = SITE_FILES.startup.reduce((sum, { bytes }) => sum + bytes, 0)
  const link = linkInAddress()
  const lab = new LabWorker(link !== undefined, onReport)
  let isShown = false
  let isStoring = true
  let hasUnstoredDrafts = (): boolean => false

  function onReport(report: LabReport): void {
    if (report.type === 'loaded') {
      advance(((1 - windowShare) * (awaited.get(report.url) ?? 0)) / totalBytes)
      awaited.delete(report.url)
    } else if (report.type === 'storage') {
      if (report.problem === supersededProblem) return void lock.onDemand('force')
      isStoring = report.problem === undefined
      setNotice('storage', report.problem === undefined ? undefined : storageProblem(report.problem))
    } else if (report.type === 'has-progress') {
      if (isStoring) void keepStorage()
    } else fail('error', failure(report.message))
  }

  /** A window that is in use stays, so that its work can be finished or copied. */
  function fail(topic: 'files' | 'error', message: Message): void {
    if (isShown) return setNotice(topic, message)
    showFinalScreen(message)
    void lab.stop(0).then(() => lock.release())
  }

  fileWaits.onChange = (wait) => {
    setNotice('files', wait === 'unreachable' && lab.isRunning ? lostConnection : undefined)
    if (wait === 'missing') fail('files', missingFile)
  }
  yieldOnDemand(
    lock,
    () => !isStoring || hasUnstoredDrafts(),
    () => lab.stop(),
  )
  const [loaded] = await Promise.all([
    import('./window.ts').finally(() => advance(windowShare)),
    link && openLink(lab.bridge, link).then(() => lab.post({ type: 'link-tried' })),
  ])
  hasUnstoredDrafts = loaded.hasUnstoredDrafts
  followLesson(lab.bridge, link)
  loaded.showWindow(lab)
  await lab.ping()
  isShown = true
  hideScreen()
  reportSilence(lab)
  // The first page can be read while the cluster's files still load.
  document.body.append(bar)
  const stop = lab.bridge.listen('lab.state', null, ({ phase }) => {
    if (phase === 'starting') return
    stop()
    bar.remove()
  })
}
