import { expect, it } from 'vitest'
import { breadcrumbs, foldersOf, formatValue } from './etcd-view.ts'

const keys = [
  '/registry/pods/default/a',
  '/registry/pods/default/b',
  '/registry/pods/kube-system/c',
  '/registry/ranges',
].map((key) => ({ key }))

it('groups keys into folders, and lists leaf keys separately', () => {
  const { folders, own } = foldersOf('/registry/', keys)
  expect(folders).toEqual([{ name: 'pods', prefix: '/registry/pods/', keys: 3 }])
  expect(own).toEqual([{ key: '/registry/ranges' }])
  expect(foldersOf('/', keys).folders).toEqual([{ name: 'registry', prefix: '/registry/', keys: 4 }])
})

it('builds breadcrumbs for a prefix', () => {
  expect(breadcrumbs('/registry/pods/')).toEqual([
    { name: 'registry', prefix: '/registry/' },
    { name: 'pods', prefix: '/registry/pods/' },
  ])
  expect(breadcrumbs('/')).toEqual([])
})

it('pretty-prints JSON and returns other values unchanged', () => {
  expect(formatValue('{"a":1}')).toBe('{\n  "a": 1\n}')
  expect(formatValue('k8s\u0000')).toBe('k8s\u0000')
})
