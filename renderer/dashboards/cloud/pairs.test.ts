import { expect, test } from 'vitest'
import type { CloudAction, CloudView } from '../../../preload/contract/topics/cloud.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { mainCall } from './call-text.ts'
import { isUnpaired, pairsOf, shareColumns, shownPairs } from './pairs.ts'

const names = Array.from({ length: 1_000 }, (_, index) => `n${index}`)
const nodes = names.map((name) => ({ apiVersion: 'v1', kind: 'Node', metadata: { name } }) as ApiObject)
const action = (change: Partial<CloudAction>): CloudAction => ({
  kind: 'service',
  key: 'default/web',
  operation: '',
  reason: '',
  state: 'done',
  result: '',
  isRetry: false,
  ...change,
})

test('of 1,000 nodes, the one without an instance is drawn', () => {
  const instances = names.filter((name) => name !== 'n700').map((name) => ({ name, id: name, state: 'running' }))
  const pairs = pairsOf(nodes, [], { instances } as unknown as CloudView, [])
  const shown = shownPairs(pairs.node, shareColumns(pairs, 6).node, undefined)
  expect(shown.map((pair) => [pair.key, isUnpaired(pair)])).toEqual([
    ['n0', false],
    ['n1', false],
    ['n700', true],
  ])
})

test('a Service’s call stays in the caption until a call fails', () => {
  const deletion = action({})
  const focusAfter = (later: CloudAction) =>
    mainCall([deletion, later].map((facts, time) => ({ facts, time }) as never))?.facts
  expect(focusAfter(action({ kind: 'route' }))).toBe(deletion)
  expect(focusAfter(action({ kind: 'route', state: 'failed' }))?.kind).toBe('route')
})

test('in the past, a resource is known from the answer to its last call', () => {
  const resource = { name: 'i-1', detail: 'zone a' }
  const calls = [action({ kind: 'node', key: 'n0', resource })]
  expect(pairsOf(nodes.slice(0, 2), [], undefined, calls).node.map((pair) => pair.resource)).toEqual([
    resource,
    undefined,
  ])
})
