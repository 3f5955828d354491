import { expect, test } from 'vitest'
import { findBrowser } from '../support/find-browser.mjs'

test.each<[NodeJS.Platform, NodeJS.ProcessEnv, string]>([
  ['linux', { PATH: '/bin:/snap/bin' }, '/snap/bin/chromium'],
  ['linux', { PATH: '/usr/bin' }, '/usr/bin/chromium-browser'],
  ['linux', { CHROMIUM_PATH: '/opt/browser' }, '/opt/browser'],
  ['darwin', {}, '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'],
  ['win32', { 'ProgramFiles(x86)': 'D:\\Apps' }, 'D:\\Apps\\Microsoft\\Edge\\Application\\msedge.exe'],
])('on %s with %j, finds %s', (platform, env, installed) => {
  expect(findBrowser(env, platform, (path) => path === installed)).toBe(installed)
  expect(findBrowser(env, platform, () => false)).toBeUndefined()
})

test('another browser never replaces the one that was asked for', () => {
  expect(findBrowser({ CHROMIUM_PATH: '/gone', PATH: '/bin' }, 'linux', (path) => path !== '/gone')).toBeUndefined()
})
