import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { build } from 'rolldown'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { CardProgressFile } from './lessons/cards/progress-file.ts'
import { ProgressFile } from './lessons/progress/progress-file.ts'
import { SettingsFile } from './store/settings-file.ts'

const folder = mkdtempSync(join(tmpdir(), 'orrery-shared-files-'))
const writer = join(folder, 'writer.mjs')
const rounds = 30
afterAll(() => rmSync(folder, { recursive: true }))

beforeAll(async () => {
  const from = (file: string) => JSON.stringify(join(import.meta.dirname, file))
  const source = `
    import { writeSync } from 'node:fs'
    import { CardProgressFile } from ${from('./lessons/cards/progress-file.ts')}
    import { ProgressFile } from ${from('./lessons/progress/progress-file.ts')}
    import { DownloadGate } from ${from('./downloads/gate.ts')}
    import { SettingsFile } from ${from('./store/settings-file.ts')}
    const [home, name] = process.argv.slice(2)
    const settings = new SettingsFile(home + '/settings.json')
    if (name === 'stuck') settings.update(() => { writeSync(1, 'locked'); for (;;); })
    const { consent } = new DownloadGate({ settingsPath: home + '/settings.json' })
    process.stdin.resume().on('end', () => {
      for (let round = 0; round < ${rounds}; round++) {
        const id = name + round
        settings.set({ layout: { [id]: round }, expectedDenials: { [id]: true } })
        consent.allow(['https://' + id + '.test'], 'always')
        new ProgressFile(home + '/lesson-progress.json').addCourse(id, id)
        new CardProgressFile(home).recordCommands([id], round)
      }
    })
    writeSync(1, 'ready')`
  writeFileSync(join(folder, 'source.mjs'), source)
  await build({ input: join(folder, 'source.mjs'), platform: 'node', output: { file: writer, codeSplitting: false } })
}, 120_000)

async function start(home: string, name: string) {
  const child = spawn(process.execPath, [writer, home, name], { stdio: ['pipe', 'pipe', 'inherit'] })
  await once(child.stdout, 'data')
  return child
}

test('processes that change the same files at once lose nothing', { timeout: 180_000 }, async () => {
  const home = join(folder, 'busy')
  const names = ['a', 'b', 'c']
  const children = await Promise.all(names.map((name) => start(home, name)))
  const exits = await Promise.all(children.map((child) => (child.stdin.end(), once(child, 'exit'))))
  expect(exits).toEqual(names.map(() => [0, null]))
  const ids = names.flatMap((name) => Array.from({ length: rounds }, (_, round) => name + round)).sort()
  const { layout, expectedDenials, allowedDownloads } = new SettingsFile(join(home, 'settings.json')).get()
  const lists = [
    Object.keys(layout!),
    expectedDenials!,
    allowedDownloads!.map((origin) => /\/(\w+)\./.exec(origin)![1]),
    new ProgressFile(join(home, 'lesson-progress.json')).read().courses.map(({ title }) => title),
    Object.keys(new CardProgressFile(home).read().commands),
  ]
  for (const list of lists) expect([...list].sort()).toEqual(ids)
  expect(readdirSync(home).sort()).toEqual(['card-progress.json', 'lesson-progress.json', 'settings.json'])
})

test('a process that is killed with the lock blocks no other', { timeout: 60_000 }, async () => {
  const home = join(folder, 'killed')
  const child = await start(home, 'stuck')
  child.kill('SIGKILL')
  await once(child, 'exit')
  expect(readdirSync(home)).toEqual([expect.stringContaining('settings.json.lock')])
  expect(new SettingsFile(join(home, 'settings.json')).set({ theme: 'dark' })).toEqual({ theme: 'dark' })
  expect(readdirSync(home)).toEqual(['settings.json'])
})
