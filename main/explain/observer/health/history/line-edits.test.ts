import { expect, test } from 'vitest'
import { fileFields } from '../facts/file-fields.ts'
import { changesOf, hunksOf, revertingScript, shown } from './line-edits.ts'

const manifest = `spec:
  containers:
  - command:
    - etcd
    - --name=a
    image: etcd:1
  volumes:
  - hostPath:
      path: /a
    name: data
`
const changes = (before: string, after: string) =>
  hunksOf(before, after).flatMap((hunk) => changesOf(hunk, before, after))

test('each line is named by its flag or its path', () => {
  expect(fileFields(manifest).map(({ name, value }) => `${name}=${value}`)).toEqual([
    'spec.containers[0].command[0]=etcd',
    '--name=a',
    'spec.containers[0].image=etcd:1',
    'spec.volumes[0].hostPath.path=/a',
    'spec.volumes[0].name=data',
  ])
  expect(fileFields('[grpc]\n  address = "/run/a"\nARGS="--a=1 --b"')).toEqual([
    { name: 'grpc.address', value: '/run/a', line: 2 },
    { name: '--a', value: '1', line: 3 },
    { name: '--b', value: 'true', line: 3 },
  ])
})

test('an edit is the fields that it changed, and a comment is none', () => {
  expect(changes(manifest, `# note\n${manifest.replace('--name', '--nme').replace('/a', '/b')}`)).toEqual([
    { path: '--name', before: 'a' },
    { path: '--nme', after: 'a' },
    { path: 'spec.volumes[0].hostPath.path', before: '/a', after: '/b' },
  ])
})

test('keys are hidden', () => {
  const change = { path: 'users[0].user.client-key-data', before: 'AAAA', after: 'BBBB' }
  expect(JSON.stringify(shown(change, ''))).not.toMatch(/AAAA|BBBB/)
})

test.each([
  ['a\nb&|\nc\n', 'a\nx\nc\n', ['2s|.*|b\\&\\||']],
  ['a\nb\nc\n', 'a\nc\n', ['1s|.*|&\\nb|']],
  ['  url: https://a:6443\n', '  url: https://a:6553\n', ['1s/6553/6443/']],
  ['a = "/run/b"\n', 'a = "/run/c"\n', ['1s/c/b/']],
  ['ab: c\n', 'ab: a\n', ['1s|.*|ab: c|']],
  ['a\nb\n', 'b\n', ['1s|^|a\\n|']],
  ['a\n', 'a\nb\nc\n', ['2,3d']],
])('sed turns the edit of %j into %j back', (before, after, commands) => {
  expect(revertingScript(hunksOf(before, after))).toEqual(commands.flatMap((command) => ['-e', command]))
})
