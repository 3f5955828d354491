import { expect, it } from 'vitest'
import type { EtcdWrite } from '../../../preload/contract/topics/etcd.ts'
import { breadcrumbs, foldersOf, formatValue } from './etcd-view.ts'
import { areMembersNews } from './members-news.ts'
import type { MemberColumn } from './members.ts'
import { valueLines } from './value-lines.ts'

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

it('masks a Secret in the key browser', () => {
  expect(formatValue('{"apiVersion":"v1","kind":"Secret","data":{"a":"cTE="}}')).not.toContain('cTE=')
})

it('marks what a version changed, and pairs list items by name', () => {
  const before = { items: [{ name: 'a' }, { name: 'b', image: 'old' }], gone: 1 }
  const after = { items: [{ name: 'a' }, { name: 'c' }, { name: 'b', image: 'new' }] }
  expect(valueLines({ before, after }).map(({ depth, text, change }) => [depth, text, change])).toEqual([
    [0, 'items:', ''],
    [0, '- name: a', ''],
    [0, '- name: c', 'new'],
    [0, '- name: b', ''],
    [1, 'image: new', 'was old'],
    [0, 'gone: 1', 'removed'],
  ])
})

it.each([
  ['all is well', ['leader', 'follower', 'follower'], 2, 'abc', false],
  ['a leader was elected since the write', ['leader', 'follower', 'follower'], 1, 'abc', true],
  ['a member has stopped since the write', ['leader', 'follower', ''], 2, 'abc', true],
  ['the user wrote while one was down', ['leader', 'follower', ''], 2, 'ab', false],
  ['the majority is lost', ['pre-candidate', '', ''], 2, 'ab', true],
  ['an only member has restarted', ['leader'], 1, 'a', false],
])('says whether the members are the news when %s', (_, roles, term, having, isNews) => {
  const members = roles.map((role, at) => ({
    name: 'abc'[at],
    view: role ? { raft: { role }, raftTerm: 2, alarms: [], leader: roles.includes('leader') ? 'a' : '' } : undefined,
  }))
  const write = { term, isUsers: true, members: [...having].map((name) => ({ name, appliedAt: 1 })) }
  expect(areMembersNews(members as unknown as MemberColumn[], write as unknown as EtcdWrite)).toBe(isNews)
})
