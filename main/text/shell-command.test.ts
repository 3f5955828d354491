import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { has } from '../../test/support/host.ts'
import { commandText } from './shell-command.ts'

test('a command for a node is quoted once more, readably where that is safe', () => {
  const onNode = (word: string): string => commandText({ node: 'a', words: ['sed', word] })
  expect(onNode('3s/a/b/')).toBe('ssh a sed 3s/a/b/')
  expect(onNode('3s|.*|&\\nb c|')).toBe(`ssh a "sed '3s|.*|&\\nb c|'"`)
  for (const word of ['$(id)', '`id`', 'a"b', 'a!b']) expect(onNode(word)).not.toMatch(/^ssh a "/)
})

test.runIf(has('posix', 'bash'))('each word reaches the node as it is', () => {
  const words = ['a b', '1s|.*|x\\&\\|\\ny|', '$HOME', '"', "'", '\\', 'a\\\\n', '`echo`', 'a\nb', '*', '']
  const lines = words.map((word) => commandText({ node: 'a', words: ['printf', '[%s]', word] }))
  const script = `ssh() { shift; bash -c "$*"; }\n${lines.join('\n')}`
  expect(execFileSync('bash', ['-c', script], { encoding: 'utf8' })).toBe(words.map((word) => `[${word}]`).join(''))
})
