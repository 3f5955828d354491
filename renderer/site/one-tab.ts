import { showFinalScreen, showScreen } from './screens.ts'
import { setFlag } from '../shared/stores/tab-flags.ts'
import { demandOf, TabLock, type Holder } from './tab-lock.ts'

const answerMs = 3_000
const stopMs = 10_000

/** Resolves once this tab may run the lab. With `takesOver`, the user has already chosen this tab. */
export async function becomeOnlyTab(takesOver: boolean): Promise<TabLock> {
  const lock = new TabLock()
  try {
    let holder = await lock.take()
    for (let isChosen = takesOver; holder; isChosen = false) {
      await waitFor(holder, isChosen)
      holder = await lock.take(holder)
    }
  } catch {
    // The browser refuses storage, so tabs share nothing. The lab reports that.
  }
  addEventListener('pagehide', () => lock.release())
  // Another tab may have run while this page was in the back-forward cache.
  addEventListener('pageshow', ({ persisted }) => persisted && location.reload())
  return lock
}

const confirm = (title: string, lines: readonly string[], label: string): Promise<void> =>
  new Promise((resolve) => showScreen({ title, lines, actions: { [label]: resolve } }))

const showMoving = (): void =>
  showScreen({ title: 'Moving Orrery here', lines: ['Waiting for the other tab to stop.'] })

async function waitFor(holder: Holder, isChosen: boolean): Promise<void> {
  if (!isChosen) {
    if ((await demandOf(holder, 'ask', answerMs)) === 'gone') return
    const lines = [
      'It runs in one tab at a time. Your progress, clusters and Editor drafts move with it.',
      'Programs in the other tab’s terminals end, so first save any file that is open in one.',
    ]
    await confirm('Orrery is open in another tab', lines, 'Continue here')
  }
  showMoving()
  const answer = await demandOf(holder, 'request', stopMs)
  if (answer === 'gone') return
  const [title, line] =
    answer === 'unstored'
      ? ['The other tab has work that is not stored', 'Copy its drafts and export its results first, or they are lost.']
      : ['The other tab has not stopped yet', 'It may be frozen. You can wait, or continue from what it last stored.']
  await Promise.race([holder.gone, confirm(title, [line], 'Continue anyway')])
  showMoving()
  await demandOf(holder, 'force', answer === 'unstored' ? stopMs : 0)
}

/** Stops the lab when the user chooses another tab. */
export function yieldOnDemand(lock: TabLock, hasUnstoredWork: () => boolean, stop: () => Promise<void>): void {
  lock.onDemand = (demand) => {
    if (demand === 'ask') return 'running'
    if (demand === 'request' && hasUnstoredWork()) return 'unstored'
    const released = stop().then(() => lock.release())
    const comeBack = (): void => {
      setFlag('takesOver', true)
      location.reload()
    }
    showFinalScreen({
      title: 'Orrery moved to another tab',
      lines: ['It runs in one tab at a time.'],
      actions: { 'Continue here': () => void released.then(comeBack) },
    })
    return undefined
  }
}
