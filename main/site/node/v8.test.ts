import * as node from 'node:v8'
import { expect, it } from 'vitest'
import { DefaultDeserializer, serialize } from './v8.ts'

class Point {
  readonly x = 1
}

it.each<[string, unknown]>([
  ['undefined', undefined],
  ['numbers', { missing: undefined, list: [-0, NaN, Infinity, 0.1 + 0.2, 2n ** 70n, null] }],
  ['lone surrogates', { '\udc00': '\ufeff\ud800 \\\udfff 😀' }],
  ['collections', new Map([[{ a: 1 }, new Set([new Date(5)])]])],
  [
    'views',
    [
      Buffer.from('abc'),
      new Uint8Array(),
      Uint8Array.of(1, 2, 3).subarray(1),
      Uint16Array.of(1, 500, 3).subarray(0, 2),
    ],
  ],
  ['a key named __proto__', JSON.parse('{"__proto__":{"a":1}}')],
  ['instances and symbols', [new Point(), { [Symbol('hidden')]: 1, a: 2 }, new Error('failed')]],
])('copies %s as Node does', (_, value) => {
  const bytes = serialize(value)
  const deserializer = new DefaultDeserializer(bytes)
  deserializer.readHeader()
  const copy = deserializer.readValue()
  bytes.fill(0)
  expect(copy).toStrictEqual(node.deserialize(node.serialize(value)))
})
