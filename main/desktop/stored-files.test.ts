import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { afterAll, expect, test } from 'vitest'
import { LogFile } from './log-file.ts'
import { lastingRoute, readWindowState } from './window-state.ts'

const folder = mkdtempSync(join(tmpdir(), 'orrery-desktop-files-'))
afterAll(() => rmSync(folder, { recursive: true }))

function stateOf(text: string) {
  const path = join(folder, 'window.json')
  writeFileSync(path, text)
  return readWindowState(path, [
    { x: 0, y: 0, width: 1920, height: 1080 },
    { x: -960, y: 0, width: 960, height: 500 },
  ])
}

test.each([
  ['\ufeff{"width":1000,"height":700,"maximized":true}\r\n', 1000, 700, true],
  ['{"width":1e999,"height":-1}', 1920, 460, false],
  ['{"width":"wide"}', 1440, 900, false],
  ['null', 1440, 900, false],
  ['{', 1440, 900, false],
])('the saved window size %j gives %i by %i', (text, width, height, maximized) => {
  expect(stateOf(text)).toEqual({ width, height, maximized, zoom: 1, route: '' })
})

test.each([
  ['where it was', { x: 100, y: 50 }, { x: 100, y: 50, width: 1000, height: 700 }],
  ['on a second, smaller screen', { x: -900, y: 10 }, { x: -960, y: 0, width: 960, height: 500 }],
  ['wholly on the screen', { x: 1800, y: 1000 }, { x: 920, y: 380, width: 1000, height: 700 }],
  ['centred, if its screen is gone', { x: 4000, y: 0 }, { width: 1000, height: 700 }],
])('a window opens %s', (_, position, bounds) => {
  const state = stateOf(JSON.stringify({ ...position, width: 1000, height: 700, zoom: 1.25, route: '#/etcd' }))
  expect(state).toEqual({ ...bounds, maximized: false, zoom: 1.25, route: '#/etcd' })
})

test('an impossible zoom or route is left out', () => {
  expect(stateOf('{"zoom":0,"route":"/../other.html"}')).toMatchObject({ zoom: 1, route: '' })
})

test.each([
  ['#/nodes?tab=log&on=worker-1&follow=12&step=a', '#/nodes?tab=log&on=worker-1'],
  ['#/objects/deployments.apps', '#/objects/deployments.apps'],
  ['#/map/explain?follow=3', '#/map'],
  ['#/traces/17/4', '#/traces'],
  ['#/compare', ''],
])('the route %s comes back as "%s"', (hash, route) => expect(lastingRoute(hash)).toBe(route))

test('the log copies a stream and rotates at 1 MiB', () => {
  const log = new LogFile(join(folder, 'logs/app.log'))
  log.write('x'.repeat(1024 * 1024))
  const stream = new PassThrough()
  log.capture(stream)
  stream.write('failed\n')
  expect(String(stream.read())).toBe('failed\n')
  expect(readFileSync(log.path, 'utf8')).toMatch(/^\S+Z failed\n$/)
  expect(readFileSync(`${log.path}.1`).length).toBeGreaterThan(1024 * 1024)
})

test('an unwritable log does not stop the app', () => {
  expect(() => new LogFile(folder).write('line')).not.toThrow()
})
