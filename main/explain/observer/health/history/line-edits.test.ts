import { expect, test } from 'vitest'
import { fileFields } from '../facts/file-fields.ts'
import { isSecret, shown } from '../facts/file-secrets.ts'
import { changesOf, hunksOf } from './line-edits.ts'
import { revertingScript } from './reverting-script.ts'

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
  'DB_PASSWORD=%',
  'DB_PASSWORD=@%',
  'bootstrapToken: %',
  'clientSecret: "%"',
  '- --token=%',
  'keys:\n- name: a\n  secret: %',
  'client-key-dataa: %',
  'env:\n- name: DB_PASSWORD\n  value: %',
  'HTTPS_PROXY=http://me:%@proxy:3128',
])('the credential in %j is hidden', (form) => {
  const [before, after] = ['heron', 'plover'].map((word) => `${form.replace('%', word)}\n`)
  const fields = changes(before, after).map((change) => shown(change, before + after))
  expect(fields).toMatchObject([{ before: '(hidden)', after: '(hidden)' }])
  expect(isSecret(hunksOf(before, after)[0].removed[0], before)).toBe(true)
})

test.each([
  '- --token-auth-file=/etc/kubernetes/tokens.csv',
  '- --enable-bootstrap-token-auth=true',
  '- --tls-private-key-file=/etc/kubernetes/pki/apiserver.key',
  '- --private-key=/etc/kubernetes/pki/sa.key',
  'automountServiceAccountToken: false',
  'secretName: login',
  'key: node-role.kubernetes.io/control-plane',
])('%j holds no credential', (line) => {
  expect(isSecret(line)).toBe(false)
})

test.each([
  ['a\nb\n', 'a\nx\ny\n', ['2s|.*|b|', '3,3d']],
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
