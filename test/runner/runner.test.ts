import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { runInLanes } from './lanes.mjs'
import { slowestFiles } from './slowest-files.mjs'

const root = join(import.meta.dirname, '../..')

test('lanes start after the suites without one, run side by side, and keep their own order', async () => {
  const suites = [{ name: 'a1', lane: 'a' }, { name: 'a2', lane: 'a' }, { name: 'build' }, { name: 'b1', lane: 'b' }]
  const events: string[] = []
  const results = await runInLanes(suites, async ({ name }) => {
    events.push(`+${name}`)
    await nextTurn()
    events.push(`-${name}`)
    return name
  })
  expect(events.join(' ')).toBe('+build -build +a1 +b1 -a1 +a2 -b1 -a2')
  expect(results).toEqual(['a1', 'a2', 'build', 'b1'])
})

test('the slowest files are listed first', () => {
  const files = [1_500, 90_000, 20].map((ms) => ({ name: join(root, `${ms}.ts`), startTime: 7, endTime: 7 + ms }))
  expect(slowestFiles(files, root, 2)).toEqual(['  90.0 s  90000.ts', '   1.5 s  1500.ts'])
})

test("the workflow's jobs run every suite, and every shard of it", () => {
  const { status, stderr } = spawnSync(process.execPath, ['test/run.mjs', 'nope'], { cwd: root, encoding: 'utf8' })
  expect(status).toBe(2)
  const suites = /there are (.*)/.exec(stderr)![1]!.split(', ')
  const { jobs } = parse(readFileSync(join(root, '.github/workflows/tests.yml'), 'utf8'))
  const runs = jobs.test.strategy.matrix.suites.map((words) => `generate build ${words}`)
  for (const suite of suites) {
    const shards = runs.filter((run) => run.split(' ').includes(suite)).map((run) => /--shard=(\S+)/.exec(run)?.[1])
    const all = shards.map((_, index) => `${index + 1}/${shards.length}`)
    expect(shards.includes(undefined) || (shards.length > 0 && shards.join() === all.join()), suite).toBe(true)
  }
})

test('both kinds of Mac get an installer, under names that differ', () => {
  const read = (path: string) => parse(readFileSync(join(root, path), 'utf8'))
  const { strategy, steps } = read('.github/workflows/installers.yml').jobs.installer
  const macs = strategy.matrix.os.filter((os) => os.startsWith('macos'))
  expect(macs.map((os) => os.endsWith('-intel'))).toEqual([false, true])
  expect(steps.find(({ uses }) => uses?.includes('upload-artifact')).with.name).toContain('runner.arch')
  expect(read('electron-builder.yml').artifactName).toContain('${arch}')
})

test.skipIf(spawnSync('actionlint', ['-version']).error)('actionlint accepts the workflows', () => {
  const workflows = ['installers', 'site', 'tests'].map((name) => `.github/workflows/${name}.yml`)
  expect(spawnSync('actionlint', workflows, { cwd: root, encoding: 'utf8' })).toMatchObject({ status: 0, stdout: '' })
})
