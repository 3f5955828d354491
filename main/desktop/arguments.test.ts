import { expect, test } from 'vitest'
import { serveUsage } from '../lab/flags.ts'
import { appArguments, relaunchArguments } from './arguments.ts'

test("drops the runtime's switches and the app's path", () => {
  expect(appArguments(['electron', '--no-sandbox', '.', '--lab', 'a'], false)).toEqual(['--lab', 'a'])
  expect(appArguments(['Orrery', '-psn_0_1', '--ozone-platform=x11', '--updated', '--clod'], true)).toEqual(['--clod'])
})

test('keeps every flag of serve', () => {
  const flags = [...serveUsage.match(/--[a-z-]+/g)!]
  expect(appArguments(['Orrery', ...flags], true)).toEqual(flags)
})

test("keeps every argument of a terminal's command", () => {
  const command = ['kubectl', 'apply', '--force-conflicts', '--v=6', '--', '--no-sandbox']
  expect(appArguments(['Orrery', '--no-sandbox', ...command], true)).toEqual(command)
  expect(appArguments(['electron', '.', '--', ...command], false)).toEqual(command)
  expect(appArguments(['Orrery', 'rehearse', 'kubectl', '--no-sandbox'], true)).toEqual(['rehearse', 'kubectl'])
})

test('drops a leading --, and keeps a later one', () => {
  expect(appArguments(['Orrery', '--', 'rehearse', '--', '-a'], true)).toEqual(['rehearse', '--', '-a'])
  expect(appArguments(['electron', '.', '--', '--cloud'], false)).toEqual(['--cloud'])
})

test("a second process gets the app's path and switches, but not its flags, port or profile", () => {
  const rest = ['--remote-debugging-port=1', '--user-data-dir=/p', '--ozone-platform=x11', '--lab', 'a']
  expect(relaunchArguments(['electron', '--no-sandbox', '/app', ...rest], false)).toEqual([
    '/app',
    '--no-sandbox',
    '--ozone-platform=x11',
  ])
  expect(relaunchArguments(['Orrery', ...rest], true)).toEqual(['--ozone-platform=x11'])
})
