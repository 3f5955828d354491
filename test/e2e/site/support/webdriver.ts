/** Firefox and WebKitGTK over W3C WebDriver. Playwright drives only its own patched builds of them. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { Builder, error, Key, type WebDriver, type WebElement } from 'selenium-webdriver'
import { freePorts } from '../../../support/free-port.ts'
import { until } from '../../../support/until.ts'
import { XDisplay } from '../../support/x-display.ts'
import { limitMs, viewport, type Driver } from './driver.ts'

const folders = [
  ...(process.env.PATH?.split(delimiter) ?? []),
  join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'orrery-ci/geckodriver/bin'),
]
const find = (program: string): string | undefined => folders.map((folder) => join(folder, program)).find(existsSync)

export const firefoxPath: string | undefined = find('firefox-esr') ?? find('firefox')
export const geckodriverPath: string | undefined = find('geckodriver')
export const webKitDriverPath: string | undefined = find('WebKitWebDriver')

export function launchFirefox(): Promise<Driver> {
  const options = { binary: firefoxPath, args: ['-headless'], prefs: { 'ui.prefersReducedMotion': 1 } }
  return launch(geckodriverPath!, { browserName: 'firefox', 'moz:firefoxOptions': options })
}

export async function launchWebKit(): Promise<Driver> {
  return launch(webKitDriverPath!, { browserName: 'MiniBrowser' }, await XDisplay.start())
}

async function launch(program: string, capabilities: object, display?: XDisplay): Promise<Driver> {
  const home = mkdtempSync(join(tmpdir(), 'orrery-browser-'))
  const [port, bidiPort] = await freePorts(2)
  const flags = [`--port=${port}`, ...(program === geckodriverPath ? [`--websocket-port=${bidiPort}`] : [])]
  // In a PID namespace, the browser's processes end with the driver, which ends with this process.
  const contained = ['--pdeathsig', 'KILL', 'unshare', '--pid', '--mount-proc', '--kill-child']
  const env = { PATH: process.env.PATH, HOME: home, TMPDIR: home, LANG: 'en_US.UTF-8', TZ: 'UTC' }
  const server = spawn('setpriv', [...contained, program, ...flags], {
    // Without a GPU, WebKit's compositor takes most of the processor.
    env: { ...env, ...display?.environment, WEBKIT_DISABLE_COMPOSITING_MODE: '1' },
    stdio: 'ignore',
  })
  const close = async (): Promise<void> => {
    if (server.kill('SIGKILL')) await once(server, 'exit')
    await display?.stop()
    rmSync(home, { recursive: true, force: true, maxRetries: 10 })
  }
  try {
    const url = `http://127.0.0.1:${port}`
    await until(`${program} listens`, limitMs, () => fetch(`${url}/status`).then(Boolean, () => false))
    const session = await new Builder()
      .disableEnvironmentOverrides()
      .usingServer(url)
      .withCapabilities({ ...capabilities, unhandledPromptBehavior: 'accept', timeouts: { script: 5 * limitMs } })
      .build()
    await fitViewport(session)
    return { ...actionsOf(session), close }
  } catch (cause) {
    await close()
    throw cause
  }
}

async function fitViewport(session: WebDriver): Promise<void> {
  const [width, height] = await session.executeScript<[number, number]>(
    'return [outerWidth - innerWidth, outerHeight - innerHeight]',
  )
  const frame = session.manage().window()
  await frame.setRect({ x: 0, y: 0, width: viewport.width + width, height: viewport.height + height })
}

function findClickable(selector: string, text: string): Element | undefined {
  return [...document.querySelectorAll(selector)].find(
    (each) => each.textContent.includes(text) && each.checkVisibility() && !each.closest(':disabled, [inert]'),
  )
}

/** What a click fails with while the page is changing. */
const transientErrors = [
  error.StaleElementReferenceError,
  error.ElementClickInterceptedError,
  error.ElementNotInteractableError,
]

function actionsOf(session: WebDriver): Omit<Driver, 'close'> {
  return {
    goto: (url) => session.get(url),
    // Firefox gives each script a global object of its own.
    evaluate: (run, argument) =>
      session.executeScript(`const globalThis = window; return (${run.toString()})(${JSON.stringify(argument)})`),
    async click(selector, text = '') {
      let obstacle = 'no such element'
      const tryClick = async (): Promise<boolean> => {
        try {
          const element = await session.executeScript<WebElement | null>(findClickable, selector, text)
          await element?.click()
          return Boolean(element)
        } catch (cause) {
          if (!transientErrors.some((kind) => cause instanceof kind)) throw cause
          obstacle = String(cause)
          return false
        }
      }
      await until(() => `a click on ${selector} "${text}" (${obstacle})`, limitMs, tryClick)
    },
    type: (text) => session.switchTo().activeElement().sendKeys(text.replaceAll('\n', Key.RETURN)),
    async screenshot(path) {
      mkdirSync(dirname(path), { recursive: true })
      writeFileSync(path, await session.takeScreenshot(), 'base64')
    },
  }
}
