import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { bareApp } from '../../../main/experiments/rehearsal/testing/app.ts'
import { root, run } from '../support/lab-process.ts'

const folder = mkdtempSync(join(tmpdir(), 'orrery-rehearse-'))
afterAll(() => rmSync(folder, { recursive: true }))

test('the report does not depend on the number of processes, the time zone or the locale', async () => {
  const file = join(folder, 'web.json')
  writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: bareApp('web') }))
  const rehearse = (workers: string, environment: Record<string, string>) => {
    const flags = ['--scenario', 'delete-pod', '--seeds', '2', '--jobs', workers, '-o', 'json']
    return run(process.execPath, [join(root, 'out/main/orrery.js'), 'rehearse', file, ...flags], {
      ORRERY_HOME: folder,
      ...environment,
    })
  }
  const one = await rehearse('1', { TZ: 'UTC', LC_ALL: 'C' })
  const two = await rehearse('2', { TZ: 'Pacific/Chatham', LC_ALL: 'tr_TR.UTF-8' })
  expect(JSON.parse(one.stdout).findings).toMatchObject([{ kind: 'lost-requests', fix: { after: { lost: 0 } } }])
  expect(two.stdout).toBe(one.stdout)
})
