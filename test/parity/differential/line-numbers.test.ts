import { expect, test } from 'vitest'
import { Random } from '../../../main/kernel/random.ts'
import { busybox, dash, differences, gnu, rounds, seed } from './systems.ts'

const simple = [
  ...['absent', 'echo $LINENO', 'cd /absent', 'echo a >/absent/file', 'true', '', '# comment', 'absent | cat'],
  ...['x=$(absent)', 'eval absent', '. ./library', 'true && absent', 'echo a \\\n  $LINENO', 'cat <<E\n$LINENO\nE'],
  ...['echo "one\ntwo"', 'true &&\n  absent', '(absent)', 'absent a \\\n  b'],
]
const endings = ['', '', 'fi\necho no', 'if true; then\n  echo no', 'echo "open\nmore', 'echo ${unset?gone}\necho no']

function block(random: Random, depth: number): string {
  const inner = (): string => `:\n${block(random, depth + 1)}\n`
  const compound = [
    () => `if true; then\n${inner()}fi`,
    () => `for i in 1 2; do\n${inner()}done`,
    () => `f${depth}() {\n${inner()}}\nf${depth}`,
    () => `case a in\na)\n${inner()};;\nesac`,
    () => `{\n${inner()}}`,
  ]
  const command = (): string => (depth < 2 && random.chance(0.25) ? random.pick(compound)() : random.pick(simple))
  return Array.from({ length: 1 + random.below(4) }, command).join('\n')
}

test.each([gnu, dash, busybox])('$name: errors and LINENO name the same lines', async (system) => {
  const random = new Random(seed)
  const cases = Array.from({ length: rounds(60) }, () => ({
    script: `${system.shell} ${random.pick(['script', 'script', '<script', '-c "$(cat script)"'])}`,
    files: { script: `${block(random, 0)}\n${random.pick(endings)}\n`, library: 'true\nabsent\necho $LINENO\n' },
  }))
  const found = await differences(system, cases, ({ status, out, err }) => ({ status, out, err }))
  expect(found).toEqual([])
})

test('bash: the usual error handler and trace prompt', async () => {
  const script = [
    'set -Eeuo pipefail',
    'trap \'echo "${BASH_SOURCE[0]}:$LINENO: $BASH_COMMAND: $?"\' ERR',
    "PS4='+$LINENO: '",
    'step() {',
    '  grep -q needle /dev/null',
    '}',
    'set -x; echo traced; set +x',
    'step',
  ].join('\n')
  expect(await differences(gnu, [{ script: 'bash script', files: { script } }])).toEqual([])
})
