import { expect, test } from 'vitest'
import { commandLine } from './command-line.ts'

test.each([
  ['etcdctl', '--cacert ca.crt compact 7', 'run n etcdctl compaction 7 --cacert ca.crt'],
  ['etcdctl', 'snap sa s', 'run n etcdctl snapshot save s'],
  ['etcdutl', 'snap rest s', 'run n etcdutl snapshot restore s'],
  ['etcdutl', 'snap stat s', undefined],
  ['etcdctl', 'del a', undefined],
  ['etcdctl', 'get c', undefined],
  ['helm', 'inst a b', undefined],
])('%s %s is recorded with the full names of its commands', (tool, args, line) => {
  expect(commandLine('n', tool, args.split(' '))).toBe(line)
})
