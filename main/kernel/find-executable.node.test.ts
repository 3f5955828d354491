import { expect, test } from 'vitest'
import { findExecutable } from './find-executable.node.ts'

const files = ['C:\\sdk é\\gcloud', 'C:\\sdk é\\gcloud.cmd', 'C:\\a\\aws.exe', 'C:\\a\\aws.cmd', 'here\\local.exe']
const windows = { Path: 'C:\\a;here;;"C:\\sdk é"', PATHEXT: '.EXE;.CMD' }

test.each([
  ['gcloud', 'C:\\sdk é\\gcloud.cmd'],
  ['gcloud.cmd', 'C:\\sdk é\\gcloud.cmd'],
  ['C:\\sdk é\\gcloud', 'C:\\sdk é\\gcloud.cmd'],
  ['aws', 'C:\\a\\aws.exe'],
  ['local', undefined],
])('on Windows %s is %s', (command, found) => {
  expect(findExecutable(command, windows, 'win32', (path) => files.includes(path))).toBe(found)
})

test('elsewhere the first absolute folder of PATH wins', () => {
  expect(findExecutable('aws', { PATH: '.:/b:/c', Path: '/a' }, 'linux', () => true)).toBe('/b/aws')
})
