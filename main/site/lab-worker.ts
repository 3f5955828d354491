import type { FromLabWorker, ToLabWorker } from '../../preload/contract/site.ts'
import { preloadThread } from '../lab/lifecycle/cluster-thread.ts'
import { sendOnceStored } from './confirmations.ts'
import { files } from './files/memory-files.ts'
import { loadResources } from './files/resources.ts'
import { StoredFolder } from './files/stored-folder.ts'
import { homeFolder, productFolder, temporaryFolder } from './folders.ts'
import { setThreadEntry } from './node/worker_threads.ts'
import { scope } from './scope.ts'
import type { SiteLab } from './site-lab.ts'

const post = (message: FromLabWorker): void => scope.postMessage(message)

/** Loads the lab's code and files. Returns the handler of the page's messages. */
export async function start(entryUrl: string): Promise<(message: ToLabWorker) => void> {
  setThreadEntry(entryUrl)
  preloadThread(productFolder, 'site')
  files.fs.mkdirSync(temporaryFolder)
  const home = new StoredFolder(files, homeFolder, (problem) => post({ type: 'storage', problem }))
  const [{ openSiteLab }, { onFirstProgress }] = await Promise.all([
    import('./site-lab.ts'),
    import('./first-progress.ts'),
    loadResources('start'),
    home.load(),
  ])
  onFirstProgress(() => post({ type: 'has-progress' }))
  const send = sendOnceStored(home, (text) => post({ type: 'frame', text }))
  let lab: SiteLab
  // The page may end at any moment, so the files that are there go first.
  const save = (): Promise<unknown> => Promise.all([home.save(), lab.keepBranch().then(() => home.save())])
  const stop = async (): Promise<void> => {
    await lab.close().catch((error: unknown) => process.stderr.write(`${String(error)}\n`))
    await home.close()
    post({ type: 'stopped' })
  }
  return (message) => {
    if (message.type === 'start') lab = openSiteLab(message, send)
    else if (message.type === 'frame') lab.receive(message.frame)
    else if (message.type === 'link-tried') lab.onLinkTried()
    else if (message.type === 'save') void save()
    else void stop()
  }
}
