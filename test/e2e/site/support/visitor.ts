import { strToU8, zipSync } from 'fflate'
import { chromium, type Browser, type FrameLocator, type Locator, type Page } from 'playwright-core'
import { afterAll, beforeAll, onTestFinished } from 'vitest'
import { chromiumFlags, chromiumPath } from '../../support/browser.ts'
import { newProfile } from './chromium.ts'
import { serveSite, type StaticServer } from './static-server.ts'

type View = Page | FrameLocator
type Files = Readonly<Record<string, string | Uint8Array>>

/** Another name for loopback, under which a page is not a secure context. */
export const insecureHost = 'orrery.test'
const args = [...chromiumFlags, '--no-proxy-server', `--host-resolver-rules=MAP ${insecureHost} 127.0.0.1`]

export const button = (view: View, name: string): Locator => view.getByRole('button', { name, exact: true })
export const sees = (view: View, text: string): Promise<void> =>
  view.getByText(text).filter({ visible: true }).first().waitFor()

/** Starts Chromium for a suite. The function that it returns gives a test its own site and profile. */
export function useVisitor(): (beside?: Files) => Promise<{ page: Page; site: StaticServer }> {
  let browser: Browser
  beforeAll(async () => void (browser = await chromium.launch({ executablePath: chromiumPath!, args })))
  afterAll(() => browser.close())
  return async (beside) => {
    const [page, site] = await Promise.all([newProfile(browser), serveSite(beside)])
    onTestFinished(() => site.stop())
    onTestFinished(() => page.context().close())
    return { page, site }
  }
}

export async function run(view: View, line: string, printed: string): Promise<void> {
  const terminal = view.locator('.xterm-rows')
  await terminal.getByText('controlplane').first().waitFor()
  await view.locator('.xterm').click()
  await terminal.page().keyboard.insertText(line)
  await terminal.page().keyboard.press('Enter')
  await terminal.getByText(printed).first().waitFor()
}

export async function drop(page: Page, name: string, bytes: Uint8Array): Promise<void> {
  await page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer()
      dataTransfer.items.add(new File([new Uint8Array(file.bytes)], file.name))
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }))
    },
    { name, bytes: [...bytes] },
  )
}

/** A zipped lesson of one step, which passes once /root/done exists. */
export function lessonFile(title: string, text: string = 'Create the file.', setup: string = 'true'): Uint8Array {
  const steps = [{ text: 'step.md', background: 'setup.sh', verify: 'verify.sh' }]
  const index = { title, needs: [], backend: { imageid: 'kubernetes-kubeadm-1node' }, details: { steps } }
  const files = {
    'index.json': JSON.stringify(index),
    'step.md': text,
    'setup.sh': setup,
    'verify.sh': 'test -f /root/done',
  }
  return zipSync(Object.fromEntries(Object.entries(files).map(([name, content]) => [name, strToU8(content)])))
}
