/** A lab in the desktop app, for the benchmarks of the window. */
import { existsSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { Page } from 'playwright-core'
import { DesktopApp } from '../e2e/support/desktop-app.ts'
import { electronCommand } from '../e2e/support/electron-process.ts'
import { run } from '../e2e/support/lab-process.ts'
import { XDisplay } from '../e2e/support/x-display.ts'
import { until } from '../support/until.ts'

export interface DesktopLab {
  readonly app: DesktopApp
  readonly page: Page
  readonly kubeconfig: string
  readonly kubectl: (command: string) => Promise<void>
}

export async function withLab<T>(
  checkout: string,
  nodes: string,
  measure: (lab: DesktopLab) => Promise<T>,
  flags: readonly string[] = [],
): Promise<T> {
  const app = new DesktopApp({ command: electronCommand(resolve(checkout)) }, await XDisplay.start())
  const kubeconfig = join(app.home, 'labs/bench/kubeconfig')
  const kubectl = async (command: string): Promise<void> => {
    const args = [resolve(checkout, 'out/main/orrery.js'), 'kubectl', ...command.split(' ')]
    const { code, stderr } = await run(process.execPath, args, { KUBECONFIG: kubeconfig })
    if (code !== 0) throw new Error(stderr)
  }
  try {
    writeFileSync(join(app.home, 'settings.json'), JSON.stringify({ welcomed: true }))
    // A named spec has its own number of nodes.
    await app.launch(['--lab', 'bench', ...(flags.includes('--spec') ? [] : ['--nodes', nodes]), ...flags])
    const { page } = app
    page.setDefaultTimeout(300_000)
    const total = (Number(nodes) + 1).toLocaleString('en').replace(',', ',?')
    await page
      .locator('header', { hasText: new RegExp(`${total}/${total}`) })
      .first()
      .waitFor()
    await until('the lab has a kubeconfig', 60_000, () => existsSync(kubeconfig))
    return await measure({ app, page, kubeconfig, kubectl })
  } finally {
    await app.stop()
  }
}

/** Calls a bridge service as the window would, and waits for the answer. */
export function callBridge({ app }: DesktopLab, name: string, argument: unknown = null): Promise<void> {
  const frame = JSON.stringify({ type: 'call', id: Date.now(), name, argument })
  return app.evaluate(({ BrowserWindow }, call) => {
    const contents = BrowserWindow.getAllWindows()[0]!.webContents
    const send = contents.send.bind(contents)
    const { id } = JSON.parse(call) as { id: number }
    return new Promise<void>((resolve, reject) => {
      contents.send = (channel, text: string, ...rest: unknown[]) => {
        if (!text.includes(`"id":${id}`)) return send(channel, text, ...rest)
        contents.send = send
        if (text.includes('"type":"error"')) reject(new Error(text))
        else resolve()
      }
      void contents.executeJavaScript(`orrery.send(${call})`)
    })
  }, frame)
}

/**
 * Measures a lab of this build and, if set, one of BASELINE. Prints each figure, named with its unit, and its ratio.
 */
export async function compareLabs(
  label: string,
  nodes: string,
  measure: (lab: DesktopLab) => Promise<Record<string, number>>,
): Promise<void> {
  const figures = await withLab('.', nodes, measure)
  const baseline = process.env.BASELINE ? await withLab(process.env.BASELINE, nodes, measure) : {}
  printRatios(label, figures, baseline)
}

export function printRatios(
  label: string,
  figures: Record<string, number>,
  baseline: Record<string, number> = {},
): void {
  for (const [name, value] of Object.entries(figures)) {
    const old = baseline[name]
    const against = old === undefined ? '' : `; baseline ${old.toFixed(1)}, ratio ${(value / old).toFixed(2)}`
    console.log(`${label}, ${name}: ${value.toFixed(1)}${against}`)
  }
}
