import type { LabFrame, WindowFrame } from '../../preload/contract/frames.ts'
import { serveWindow } from '../../preload/contract/serve.ts'
import type { ToLabWorker } from '../../preload/contract/site.ts'
import { defaultSeed } from '../cluster/spec/seed.ts'
import { lastUsedLab } from '../lab/last-used.ts'
import { openLab } from '../lab/open-lab.ts'
import { standardSpec } from '../lab/specs/specs.ts'
import { homeFolder, productFolder } from './folders.ts'

export interface SiteLab {
  receive(frame: WindowFrame): void
  onLinkTried(): void
  keepBranch(): Promise<void>
  close(): Promise<void>
}

/** Opens the lab for the page's window. */
export function openSiteLab(
  { launchedAt, hasLink }: Extract<ToLabWorker, { type: 'start' }>,
  send: (frame: LabFrame) => void,
): SiteLab {
  const name = lastUsedLab(homeFolder) ?? 'standard'
  const open = openLab(
    {
      name,
      spec: standardSpec(name, defaultSeed),
      home: homeFolder,
      product: productFolder,
      host: 'site',
      ephemeral: false,
      port: 0,
      speed: 1,
      launchedAt,
    },
    { openExternal: () => Promise.reject(new Error('only the page can open a tab')), reopensLesson: !hasLink },
  )
  let onLinkTried = (): void => {}
  open.startWhenShown(hasLink ? new Promise((resolve) => (onLinkTried = resolve)) : undefined)
  const window = serveWindow(open.services, send)
  return {
    receive: (frame) => window.receive(frame),
    onLinkTried,
    keepBranch: () => open.keepBranch(),
    close: () => open.close(),
  }
}
