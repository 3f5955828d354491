import type { Locator, Page } from 'playwright-core'

export interface FileDrag {
  drop(): Promise<void>
  leave(): Promise<void>
}

/** Drags files over `target` through Chromium's own drag handling, as a file manager does. */
export async function dragFiles(
  page: Page,
  files: readonly string[],
  target: Locator = page.locator('body'),
): Promise<FileDrag> {
  const box = (await target.boundingBox())!
  const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 }
  const session = await page.context().newCDPSession(page)
  const data = { items: [], files: [...files], dragOperationsMask: 1 }
  const send = (type: 'dragEnter' | 'dragOver' | 'drop', point = middle): Promise<unknown> =>
    session.send('Input.dispatchDragEvent', { type, ...point, data })
  await send('dragEnter')
  await send('dragOver')
  return {
    drop: () => send('drop').then(() => session.detach()),
    leave: () => send('dragOver', { x: -20, y: -20 }).then(() => session.detach()),
  }
}

export async function dropFiles(page: Page, files: readonly string[], target?: Locator): Promise<void> {
  await (await dragFiles(page, files, target)).drop()
}
