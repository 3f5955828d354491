import { expect, test } from 'vitest'
import { applyJsonPatch } from '../../api/machinery/json-patch.ts'
import { changeCommands } from './change-commands.ts'

const widget = (fields: object, metadata = {}) => ({
  apiVersion: 'example.com/v1',
  kind: 'Widget',
  metadata: { name: 'a', namespace: 'shop', ...metadata },
  ...fields,
})
const node = (spec: object, labels = {}) => ({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'a', labels }, spec })

test.each([
  [{ spec: { size: 1, old: true } }, { spec: { size: 0, 'a/b~c': false } }],
  [{ spec: { args: ['-v'] } }, { spec: { args: ['-v', '-v', '-q'] } }],
  [{ spec: { args: ['a', 'b', 'c'] } }, { spec: { args: ['c'] } }],
  [{ spec: { ports: [{ port: 1 }, { port: 2 }] } }, { spec: { ports: [{ port: 1 }, { port: 3 }] } }],
  [{}, { data: { a: 'one\ntwo', b: '' } }],
])('one patch turns %j into %j', (from, to) => {
  const [line, ...others] = changeCommands(widget(from), widget(to))
  const [, patch] = /^kubectl patch widget\.example\.com a -n shop --type=json -p '(.*)'$/.exec(line!)!
  expect(applyJsonPatch(widget(from), JSON.parse(patch!))).toEqual(widget(to))
  expect(others).toEqual([])
})

test('a patch that creates the annotations comes before the command that adds to them', () => {
  const lines = changeCommands(widget({}), widget({}, { annotations: { short: 'a', long: 'a\nb' } }))
  expect(lines.map((line) => line.split(' ')[1])).toEqual(['patch', 'annotate'])
})

test('ignored fields stay as they are', () => {
  expect(changeCommands(widget({ spec: { nodePort: 1 } }), widget({ spec: { nodePort: 2 } }), ['nodePort'])).toEqual([])
})

test('a node is changed without a patch', () => {
  const taint = (value: string) => ({ key: 'team', value, effect: 'NoSchedule' })
  const from = node({ taints: [taint('a')] }, { disk: 'hdd', old: '' })
  const to = node({ taints: [taint('b')], unschedulable: true }, { disk: 'ssd' })
  expect(changeCommands(from, to)).toEqual([
    'kubectl label node a disk=ssd old- --overwrite',
    'kubectl taint node a team=a:NoSchedule-',
    'kubectl taint node a team=b:NoSchedule',
    'kubectl cordon a',
  ])
  expect(changeCommands(to, node({}, { disk: 'ssd' }))).toEqual([
    'kubectl taint node a team=b:NoSchedule-',
    'kubectl uncordon a',
  ])
})
