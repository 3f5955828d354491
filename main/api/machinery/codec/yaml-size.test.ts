import { expect, test } from 'vitest'
import { checkYamlSize } from './yaml-size.ts'
import { parseYaml, splitYamlDocuments } from './yaml.ts'

test('refuses a document with too many bytes or tokens, and names its size', () => {
  expect(() => parseYaml(`a: ${'x'.repeat(6 * 2 ** 20 - 3)}`)).toThrow("is 6.0 MiB, over Orrery's limit of 5 MiB")
  expect(() => parseYaml(`[${'a,'.repeat(200_000)}]`)).toThrow("(0.4 MiB) is over Orrery's limit of 300000 tokens")
})

test('accepts a schema that is twice as large as etcd allows', () => {
  const field = `${' '.repeat(20)}name:\n${' '.repeat(22)}description: ${'word '.repeat(14)}\n${' '.repeat(22)}type: string\n`
  expect(() => checkYamlSize(field.repeat((3 * 2 ** 20) / field.length))).not.toThrow()
})

test('an alias refers to the last anchor of its name before it', () => {
  expect(parseYaml('[&a 1, *a, &a {b: 2}, *a, &a [3], *a]')).toEqual([1, 1, { b: 2 }, { b: 2 }, [3], [3]])
  expect(() => parseYaml('[*a, &a 1]')).toThrow("unknown anchor 'a'")
  expect(parseYaml(`- &a x\n${'- *a\n'.repeat(20_000)}`)).toHaveLength(20_001)
})

test.each(['TEXT', '{? TEXT : 1}'])('aliases of a long string count by its length: %s', (anchored) => {
  const text = `- &a ${anchored.replace('TEXT', 'x'.repeat(100_000))}\n${'- *a\n'.repeat(1_000)}`
  expect(() => parseYaml(text)).toThrow('excessive aliasing')
})

test('splits a file with a long run of blank lines', () => {
  expect(splitYamlDocuments(`a: 1\n---\n  # note${'\n'.repeat(500_000)}---\n b: 2`)).toEqual(['a: 1\n', ' b: 2'])
})
