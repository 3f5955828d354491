import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const folder = join(import.meta.dirname, '../e2e')

test('a test of the window waits for a fixed time only if that time is its subject', () => {
  const waiting = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => file.endsWith('.ts') && !file.startsWith('screenshots/'))
    .filter((file) => readFileSync(join(folder, file), 'utf8').includes('waitForTimeout'))
  // The length of an outage, and a period whose events are counted.
  expect(waiting.sort()).toEqual(['site/lost-connection.slow.test.ts', 'window/start-and-idle.slow.test.ts'])
})
