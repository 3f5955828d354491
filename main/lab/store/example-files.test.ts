import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { addExampleFiles, editedExampleFiles, restoreExampleFiles } from './example-files.ts'

const product = join(import.meta.dirname, '../../..')

test('edits stay until the files are restored, which touches nothing outside the shop', async () => {
  const workspace = mkdtempSync(join(tmpdir(), 'orrery-shop-'))
  onTestFinished(() => rmSync(workspace, { recursive: true }))
  const at = (path: string): string => join(workspace, path)
  await addExampleFiles(workspace, product)
  expect(await editedExampleFiles(workspace, product)).toEqual([])

  mkdirSync(at('mine'))
  writeFileSync(at('mine/notes.txt'), 'mine')
  symlinkSync(at('mine'), at('shop/link'), 'junction')
  writeFileSync(at('shop/manifests/cache.yaml'), 'changed')
  rmSync(at('shop/README.md'))
  await addExampleFiles(workspace, product)
  expect(await editedExampleFiles(workspace, product)).toEqual(['link', 'manifests/cache.yaml'])

  await restoreExampleFiles(workspace, product)
  expect(await editedExampleFiles(workspace, product)).toEqual([])
  expect(existsSync(at('shop/README.md'))).toBe(true)
  expect(readFileSync(at('mine/notes.txt'), 'utf8')).toBe('mine')
})
