import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { parseSpec } from '../../cluster/spec/spec.ts'
import { Random } from '../../kernel/random.ts'
import { readSpec } from './spec-file.ts'

const read = (text: string) => readSpec(text, 'lab', 1)
const asReleased = (text: string) => parseSpec(parse(text, { logLevel: 'error' }), 'lab', 1)

const released = [
  'seed: 010\nmachines:\n- name: n\n  labels: {gpu: no, on: y, size: 1_000, bits: 0b1}\n',
  'nodes: 0x2\ncloud:\n  zones: [y, &a off]\n  region: *a # same\n',
  'images:\n- name: shop\n  like: nginx\n  files:\n    /a: "b c"\n    /d: >-\n      e\n      f\n    /g: |\n      h',
  '{"images": [{"name": "shop", "like": "nginx", "files": {"\\/a": "\\ud83d\\ude00"}}]}',
  '%YAML 1.2\n---\nnodes: 1\n...\n',
  '%YAML 1.1\n---\nseed: 010\nbare: yes\n',
  '--- {nodes: !!int 010}',
]

test.each(released)('%j keeps its meaning', (text) => expect(read(text)).toEqual(asReleased(text)))

test('so does every mistyped copy that was valid', () => {
  const random = new Random(1)
  const pieces = [...' \t\n\r-:?,[]{}#&*!|>\'"\\%a1._\u2028', '', '', '  ', ': ', '\n  ']
  let compared = 0
  for (let count = 0; count < 1_500; count++) {
    const source = released[count % 3]!
    const at = random.below(source.length + 1)
    const text = source.slice(0, at) + pieces[random.below(pieces.length)] + source.slice(at + random.below(3))
    let expected
    try {
      expected = asReleased(text)
    } catch {
      continue
    }
    expect(read(text), JSON.stringify(text)).toEqual(expected)
    compared++
  }
  expect(compared).toBeGreaterThan(100)
})

test("merge keys and manifests' booleans work", () => {
  const { machines } = read('machines:\n- &small {cpu: 2, labels: {gpu: no}}\n- {<<: *small, name: b}\n')
  expect(machines.at(-1)).toEqual(read('machines: [{}, {name: b, cpu: 2, labels: {gpu: "no"}}]').machines.at(-1))
  expect(read('cloud: yes')).toEqual(read('cloud: true'))
})

test.each([
  ['nodes:\u00a01\nseed: 2\n', 'line 1 has a no-break space'],
  ['nodes:\u00a01\n', 'line 1 has a no-break space'],
  ['```yaml\nnodes: 1\n```\n', 'line 1 is a Markdown code fence'],
  ['nodes: 1\n---\nseed: 2\n', 'must be one YAML document'],
  ['# mine\n---\nnodes: 1\nnodes: 2\n', 'line 4: key "nodes" already set'],
  ['', 'must be a mapping'],
])('%j is refused', (text, message) => expect(() => read(text)).toThrow(message))
