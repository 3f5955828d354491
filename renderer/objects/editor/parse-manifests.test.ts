import { expect, test } from 'vitest'
import { ManifestError, parseEdit, parseManifests } from './parse-manifests.ts'

const pod = 'apiVersion: v1\nkind: "Pod"\nmetadata:\n  name: a\n  namespace: shop\n'
const json = (name: string): string => JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name } })

function failureOf(text: string, parse: (text: string) => unknown): { message: string; line: number | undefined } {
  try {
    parse(text)
  } catch (error) {
    if (!(error instanceof ManifestError)) throw error
    const { sentence: message, offset } = error
    return { message, line: offset === undefined ? undefined : text.slice(0, offset).split('\n').length }
  }
  throw new Error('The text was accepted')
}

test.each([
  ['separators with comments', `--- # one\n${pod}---\n\n--- # two\n${pod}`, ['a', 'a']],
  ['a stream of JSON', `${json('a')}\n${json('b')}`, ['a', 'b']],
  ['a repeated key', `${pod}  name: b`, ['b']],
  ['a typed list', 'apiVersion: v1\nkind: PodList\nitems:\n- metadata: {name: c}', ['c']],
])('reads %s as kubectl does', (_, text, names) => {
  expect(parseManifests(text).map(({ metadata }) => metadata.name)).toEqual(names)
})

test.each([
  ['no objects', undefined, '---\n# nothing\n'],
  ['needs `apiVersion`', 8, `${pod}---\n# note\nkind: Pod`],
  ['not valid YAML', 12, `${pod}---\n${pod}a: b: c`],
  ['not valid YAML', 1, ['```yaml', pod, '```'].join('\n')],
  ['separator', 7, `${pod}---\n--- kind: Pod`],
  ['more than 200 objects', undefined, `${pod}---\n`.repeat(201)],
  ['larger than 3 MiB', undefined, ' '.repeat(4e6)],
])('rejects a manifest: %s, at line %s', (message, line, text) => {
  expect(failureOf(text, parseManifests)).toEqual({ message: expect.stringContaining(message), line })
})

test.each([
  ['kind', 2, pod.replace('Pod', 'Service')],
  ['name', 4, pod.replace('name: a', 'name: b')],
  ['namespace', 5, pod.replace('shop', 'other')],
  ['add an object', 7, `${pod}---\n${pod}`],
])('rejects an edit that is another object: %s', (message, line, text) => {
  const failure = failureOf(text, (each) => parseEdit(each, parseManifests(pod)[0]!))
  expect(failure).toEqual({ message: expect.stringContaining(message), line })
})

test('an edit stays in its namespace if that line is deleted', () => {
  const edited = parseEdit(pod.replace('  namespace: shop\n', ''), parseManifests(pod)[0]!)
  expect(edited.metadata.namespace).toBe('shop')
})
