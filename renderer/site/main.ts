import '@fontsource-variable/inter/wght.css'
import '../shared/design/tokens.css'
import '../shared/design/base.css'
import './page.css'
import { askToStart, fitSmallScreen } from './ask-to-start.ts'
import { SiteWorker } from '../../preload/contract/site-worker.ts'
import { failure } from './failures.ts'
import { becomeOnlyTab } from './one-tab.ts'
import { runLab } from './run-lab.ts'
import { showFinalScreen, showLoading } from './screens.ts'
import { hasFlag, setFlag } from '../shared/stores/tab-flags.ts'

async function start(): Promise<void> {
  const takesOver = hasFlag('takesOver')
  if (takesOver) setFlag('takesOver', false)
  else await askToStart()
  showLoading()
  Object.assign(globalThis, { Worker: SiteWorker })
  await runLab(await becomeOnlyTab(takesOver))
  fitSmallScreen()
}

// `public/check-browser.js` has run first.
if (!document.documentElement.dataset['obstacle'])
  start().catch((error: unknown) => showFinalScreen(failure(String(error))))
