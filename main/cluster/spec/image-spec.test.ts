import { expect, test } from 'vitest'
import { FileSystem } from '../../node/runtime/files/file-system.ts'
import { bundledImages } from '../../node/runtime/images/bundled-catalogue.ts'
import { ImageCatalogue } from '../../node/runtime/images/catalogue.ts'
import { parseReference } from '../../node/runtime/images/reference.ts'
import { parseImages, withImages } from './image-spec.ts'

const imageOf = (name: string, specs: readonly object[]) =>
  new ImageCatalogue(withImages(bundledImages, parseImages(specs))).find(parseReference(name)!)!
const shop = (page: string) => ({ name: 'shop', like: 'nginx', files: { '/usr/share/nginx/html/index.html': page } })

test("a spec file's image has a digest of its content", () => {
  const digests = ['one', 'one', 'two'].map((page) => imageOf('shop', [shop(page)]).digest)
  expect(digests[0]).toBe(digests[1])
  expect(digests[0]).not.toBe(digests[2])
  expect(imageOf('shop', [{ ...shop('one'), env: { A: 'b' } }]).digest).not.toBe(digests[0])
  expect(imageOf(`shop@${digests[0]}`, [shop('one')]).id).toBe(imageOf('shop', [shop('one')]).id)
})

test('an image with `like` adds a layer to its base image', () => {
  const specs = [shop('v${version}'), { name: 'tools', like: 'shop', tags: ['2'], packages: ['procps'], user: '1000' }]
  const image = imageOf('tools:2', specs)
  const files = new FileSystem({ root: image.root(), now: () => 0 })
  expect(files.readText('/usr/share/nginx/html/index.html')).toBe('v2')
  expect(files.get('/usr/bin/ps')).toMatchObject({ program: 'ps' })
  expect(image.config).toMatchObject({ user: '1000', ports: [80] })
  expect(image.layers.filter(({ entries }) => entries)).toHaveLength(2)
})

test('an image that a lab stores with `standIn` is a placeholder, at every tag', () => {
  const stored = [{ name: 'example.com/shop', like: 'docker.io/library/debian', standIn: true }]
  const catalogue = new ImageCatalogue(withImages(bundledImages, stored))
  expect(catalogue.find(parseReference('example.com/shop:v7')!)?.placeholder).toBe(true)
})
