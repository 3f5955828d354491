import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readPortAccess, trustPort } from '../../cluster-thread/port-access-file.node.ts'
import { fileWarnings } from './file-warnings.ts'

test.each(['{"trusted": true,}', '{"trusted": "true"}', '[]', 'null', ''])(
  'a port-access.json of %j closes the port, says so, and is kept when it is replaced',
  (text) => {
    const home = mkdtempSync(join(tmpdir(), 'orrery-file-warnings-'))
    onTestFinished(() => rmSync(home, { recursive: true }))
    const folder = join(home, 'lab')
    const files = { settingsPath: join(home, 'settings.json'), folder, labName: 'a' }
    mkdirSync(folder)
    writeFileSync(join(folder, 'port-access.json'), text)
    expect(readPortAccess(folder)).toBe('damaged')
    expect(fileWarnings(files)).toEqual([expect.stringMatching(/access.json is damaged.*closed.*orrery lab trust a"/)])
    trustPort(folder)
    expect(fileWarnings(files)).toEqual([])
    const contents = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'))
    expect(contents).toEqual(['{"trusted":true}\n', text])
  },
)
