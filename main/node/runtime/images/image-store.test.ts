import { expect, test } from 'vitest'
import { ImageStore, preload } from './image-store.ts'

const manifest = (name) => ({
  id: `sha256:${name}`,
  repository: `docker.io/library/${name}`,
  digest: `sha256:${name}`,
  sizeBytes: 11,
  config: {},
  layers: [
    { digest: 'base', sizeBytes: 10 },
    { digest: name, sizeBytes: 1 },
  ],
})
const registries = { resolve: ({ path }) => manifest(path.split('/').at(-1)) }

test('nodes share their preloaded images, but not their changes', () => {
  const images = ['one:1', 'two:1']
  const [removes, tags, untouched] = [new ImageStore(), new ImageStore(), new ImageStore()]
  for (const store of [removes, tags, untouched]) preload(store, registries, images)
  const before = structuredClone(untouched.details())
  removes.remove('one:1')
  tags.add(manifest('two'), 'docker.io/library/two:2')
  expect(removes.usedBytes).toBe(11)
  expect(tags.status('two:1').repoTags).toHaveLength(2)
  expect(untouched.usedBytes).toBe(12)
  expect(untouched.details()).toEqual(before)
})
