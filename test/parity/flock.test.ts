import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'
import { NodeUnderTest } from '../../main/node/runtime/testing/node-under-test.ts'

/** `probe` prints whether another process gets the lock on the file `l`. */
const prelude = 'probe() { flock -n "$@" l echo free || echo held; }\n'
const withPipe = 'mkfifo go up; '

const scripts = [
  ['exec 9>l; flock 9; probe; exec 9>&-; probe', 'held free'],
  ['exec 9>l; flock 9; (flock -n 8 || echo held) 8>l; flock -n 9 && echo again', 'held again'],
  ['exec 9>l; flock 9; flock -u 9; probe', 'free'],
  ['(flock 9; probe) 9>l; probe; { flock 9; probe; } 9>>l; probe', 'held free held free'],
  ['touch l; exec 9<l; flock 9; exec 8<&9 9<&-; probe; exec 8<&-; probe', 'held free'],
  ['flock 9 9>l; probe', 'free'],
  ['exec 9>l; flock -s 9; probe -s; probe; flock -x 9; probe -s', 'free held held'],
  ['exec 9>l; flock 9; ln l other; flock -n other true || echo held', 'held'],
  ["sh -c 'exec 9>l; flock 9; exec flock -n l true' || echo held; probe", 'held free'],
  ["sh -c 'exec 9>l; flock 9; kill -9 $$'; probe", 'free'],
  [`${withPipe}exec 9>l; flock 9; cat go & exec 9>&-; probe; : >go; wait; probe`, 'held free'],
  [`${withPipe}flock l sh -c 'cat go &'; probe; : >go; flock l echo later`, 'held later'],
  [
    `${withPipe}(flock 9; : >up; cat go; echo first) 9>l & cat up; (flock 9; echo second) 9>l & : >go; wait`,
    'first second',
  ],
  ['flock . flock -n . true || echo held', 'held'],
] as const

const utilLinuxScripts = [
  ['exec 9>l; flock 9; flock -w 0.01 -E 7 8 8>l; echo $?', '7'],
  [`${withPipe}flock -o l sh -c 'cat go &'; probe; : >go`, 'free'],
  ['flock 9 2>&1; echo $?', 'flock: 9: Bad file descriptor 65'],
  ['flock l 2>&1; echo $?', "flock: bad file descriptor: 'l' 64"],
  ['flock -w x l true 2>&1; echo $?', "flock: invalid timeout value: 'x' 64"],
] as const

const words = (text: string): string => text.trim().replaceAll('\n', ' ')
const node = new NodeUnderTest()
const start = async (image: string): Promise<string> =>
  (await node.run(image, { command: ['sleep', '100000'] })).containerId

describe.each([
  ['debian', [...scripts, ...utilLinuxScripts]],
  ['busybox', scripts],
])('flock in %s', (image, cases) => {
  let container: string
  beforeAll(async () => void (container = await start(image)))

  test.each(cases)('%s', async (script, output) => {
    const { out } = await node.exec(container, 'sh', '-c', `cd $(mktemp -d)\n${prelude}${script}`)
    expect(words(out)).toBe(output)
  })
})

test("containers do not share the locks of their image's files", async () => {
  const [first, second] = [await start('debian'), await start('debian')]
  await node.exec(first, 'sh', '-c', '(flock 9; sleep 1000) 9</etc/passwd >/dev/null 2>&1 &')
  const probe = async (container: string): Promise<number> =>
    (await node.exec(container, 'sh', '-c', 'sleep 1; flock -n 9 9</etc/passwd')).code
  expect([await probe(first), await probe(second)]).toEqual([1, 0])
})

const hasUtilLinux = spawnSync('flock', ['--version'], { encoding: 'utf8' }).stdout?.includes('util-linux')

test.runIf(hasUtilLinux).each([...scripts, ...utilLinuxScripts])('real flock: %s', (script, output) => {
  const cwd = mkdtempSync(join(tmpdir(), 'orrery-flock-'))
  const { stdout } = spawnSync('sh', ['-c', prelude + script], {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C' },
  })
  rmSync(cwd, { recursive: true })
  expect(words(stdout)).toBe(output)
})
