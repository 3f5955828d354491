import { expect, test } from 'vitest'
import { FileSystem } from '../files/file-system.ts'
import type { DirectoryInode } from '../files/inode.ts'
import { bundledCatalogue } from './bundled-catalogue.ts'
import { assembleImage, layerOf } from './image.ts'
import { applyLayers, LayerError, nativeProgram, type LayerEntry } from './layers.ts'
import { parseReference } from './reference.ts'

const base = bundledCatalogue().find(parseReference('nginx')!)!
const filesOf = (root: DirectoryInode) => new FileSystem({ root, now: () => 0 })
const applied = (...layers: LayerEntry[][]) => filesOf(applyLayers(base.root(), layers))
const file = (path: string, content = path): LayerEntry => ({ type: 'file', path, content })

test('layers leave the base unchanged', () => {
  const files = applied([
    file('etc/nginx/nginx.conf', 'mine'),
    { type: 'opaque', path: 'usr/share/nginx/html' },
    { type: 'directory', path: 'etc', mode: 0o700 },
  ])
  expect([files.readText('/etc/nginx/nginx.conf'), files.list('/usr/share/nginx/html')]).toEqual(['mine', []])
  const original = filesOf(base.root())
  expect(original.readText('/etc/nginx/nginx.conf')).toContain('worker_processes')
  expect(original.list('/usr/share/nginx/html')).toContain('index.html')
  expect([files.get('/etc').mode, original.get('/etc').mode]).toEqual([0o700, 0o755])
})

test('a whiteout hides lower layers only', () => {
  const files = applied(
    [file('app/a'), file('app/b')],
    [file('app/a', 'new'), { type: 'whiteout', path: 'app/a' }, { type: 'whiteout', path: 'app/b' }],
    [{ type: 'whiteout', path: 'absent/x' }],
  )
  expect([files.list('/app'), files.readText('/app/a'), files.exists('/absent')]).toEqual([['a'], 'new', false])
})

test('links resolve inside the image', () => {
  const files = applied([
    { type: 'symlink', path: 'up', target: '../../../srv' },
    file('up/a', 'one'),
    { type: 'hardlink', path: 'copy', target: 'up/a' },
  ])
  expect([files.readText('/srv/a'), files.readText('/copy')]).toEqual(['one', 'one'])
})

test('an upgraded binary keeps the built-in program, and a script replaces it', () => {
  const files = applied([
    { type: 'program', path: 'usr/sbin/nginx', program: nativeProgram },
    file('docker-entrypoint.sh', '#!/bin/sh'),
  ])
  expect(files.get('/usr/sbin/nginx')).toMatchObject({ program: 'nginx' })
  expect(files.readText('/docker-entrypoint.sh')).toBe('#!/bin/sh')
})

test('very deep trees and very many directories are refused', () => {
  expect(() => applied([file('a/'.repeat(200))])).toThrow(LayerError)
  const many = Array.from({ length: 1_100 }, (_, index) => file(`${index}/${'a/'.repeat(100)}`))
  expect(() => applied(many)).toThrow('more than 100000 directories')
})

test("an image's digests depend on its content and not on its name", () => {
  const image = (repository: string, content: string, user = '') =>
    assembleImage({
      repository,
      tag: 'v1',
      base,
      layers: [layerOf([file('a', content)])],
      config: { ...base.config, user },
    })
  const images = [image('one', 'a'), image('two', 'a'), image('one', 'b'), image('one', 'a', '1000')]
  for (const field of ['digest', 'id'] as const)
    expect(images.map((each) => images.findIndex((other) => other[field] === each[field]))).toEqual([0, 0, 2, 3])
})
