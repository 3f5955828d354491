import { networkInterfaces } from 'node:os'
import { has } from '../../../support/host.ts'
import { chromiumPath } from '../../support/browser.ts'
import { launchChromium } from './chromium.ts'
import type { Driver } from './driver.ts'
import { firefoxPath, geckodriverPath, launchFirefox, launchWebKit, webKitDriverPath } from './webdriver.ts'

export const browserNames = ['chromium', 'firefox', 'webkit'] as const
export type BrowserName = (typeof browserNames)[number]

const browsers = {
  chromium: { launch: launchChromium, programs: [chromiumPath] },
  firefox: { launch: launchFirefox, programs: [firefoxPath, geckodriverPath] },
  webkit: { launch: launchWebKit, programs: [webKitDriverPath] },
}

function obstacleTo(name: BrowserName): string | undefined {
  if (browsers[name].programs.includes(undefined)) return `No ${name} or no driver for it found (run .ci/browsers)`
  if (name !== 'chromium' && !has('setpriv', 'unshare')) return `${name} runs only in a Linux PID namespace`
  const hasNetwork = Object.values(networkInterfaces()).some((addresses) => addresses?.some((each) => !each.internal))
  // Chromium has switches for this.
  if (hasNetwork && name !== 'chromium') return `${name} calls home, so it runs only under test/e2e/site/loopback-only`
  return undefined
}

/** For `skipIf`. Prints the reason. */
export function lacks(name: BrowserName): boolean {
  const obstacle = obstacleTo(name)
  if (obstacle) process.stderr.write(`${obstacle}: its tests are skipped.\n`)
  return obstacle !== undefined
}

export async function launchDriver(name: BrowserName): Promise<Driver> {
  const obstacle = obstacleTo(name)
  if (obstacle) throw new Error(obstacle)
  return browsers[name].launch()
}
