import { expect, test } from 'vitest'
import { busybox, dash, differences, gnu } from './systems.ts'

const files = { numbers: Array.from({ length: 60 }, (_, index) => `${index + 1}\n`).join('') }

test.each([gnu, busybox])('$name: only a command with long output is killed by SIGPIPE', async (system) => {
  const writers = ['grep .', 'sed s/1/x/', 'cut -c1', 'sort', 'uniq', 'tr 1 x', 'nl', 'tail -n 50', 'head -n 50']
  // From a file, BusyBox's cat calls sendfile once more at the end, which races with the reader's exit.
  writers.push(...(system === gnu ? ['awk 1', 'cat'] : ['{ sort | cat; }']))
  const scripts = ['head -n 1', 'grep -q .'].flatMap((reader) => [
    ...writers.map((writer) => `${writer} <numbers | ${reader}`),
    `yes | ${reader}`,
    `seq 200000 | grep . | ${reader}`,
  ])
  const cases = scripts.map((script) => ({ script: `set -o pipefail; ${script}; echo $?`, files }))
  expect(await differences(system, cases)).toEqual([])
})

test.each([gnu, busybox])('$name: filters buffer their output until a block is full', async (system) => {
  const filters = [
    'grep a',
    'sed -n /a/p',
    'cut -s -d: -f1',
    'uniq',
    'awk /a/',
    'awk "/a/ { print; fflush() }"',
    "tr -d 'b\\n'",
  ]
  if (system === gnu)
    filters.push('grep --line-buffered a', 'sed -un /a/p', 'stdbuf -oL cut -s -d: -f1', 'awk -W interactive /a/')
  // More than the pipe's capacity, so the filter has handled the first line when the size is measured.
  const feed = `{ echo a:; yes ${'b'.repeat(99)} | head -n 2000; wc -c <out >size; :; }`
  const cases = filters.map((filter) => ({ script: `: >out; ${feed} | ${filter} >out` }))
  expect(await differences(system, cases)).toEqual([])
})

test.each([gnu, dash, busybox])('$name: readers share a pipe', async (system) => {
  const scripts = [
    'cat numbers | { read -r first; echo "$first"; tail -n 1; }',
    'mkfifo ready; { echo a; echo b; echo >ready; } | { read -r _ <ready; head -n 1; cat; }; rm ready',
    "trap '' PIPE; while echo y; do :; done 2>/dev/null | head -n 1",
    '{ yes; echo $? >status; } | head -n 1',
  ]
  expect(
    (
      await differences(
        system,
        scripts.map((script) => ({ script })),
      )
    ).join('\n'),
  ).toBe('')
})

test('bash: a process substitution stays part of its word', async () => {
  const script = 'f() { echo $#; cat "${1#*=}" "$2"; }; f --file=<(echo one) <(echo two)'
  expect(await differences(gnu, [{ script }])).toEqual([])
})
