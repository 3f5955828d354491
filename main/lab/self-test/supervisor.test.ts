import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { has } from '../../../test/support/host.ts'
import type { PlannedCheck } from './plan.ts'
import { supervise, type CheckResult } from './supervisor.ts'

/** A check process whose checks do what their names say. A passed one reports the process's ID. */
const program = `const fs = require('node:fs')
const folder = process.argv[2].replace('--self-test-process=', '')
const append = (type, text) => fs.appendFileSync(folder + '/journal.jsonl', JSON.stringify({ type, text }) + '\\n')
for (const name of JSON.parse(fs.readFileSync(folder + '/assignment.json')).checks) {
  append('step', 'doing ' + name)
  if (name === 'crash') fs.writeSync(2, 'FATAL ERROR\\n 1: 0xb8 node::Abort()\\n'), process.kill(process.pid, 'SIGKILL')
  if (name === 'quit') process.exit(0)
  if (name === 'hang') Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
  if (name === 'fail') append('failed', 'it broke'), process.exit(0)
  append('passed', name + ' ' + process.pid)
}`

const check = (name: string, needs?: string): PlannedCheck => ({ name, title: name, limitMs: 60_000, needs })

async function run(checks: readonly PlannedCheck[], abortAfter?: string): Promise<CheckResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-supervisor-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'program.cjs'), program)
  const interruption = new AbortController()
  return supervise(checks, {
    folder,
    relaunchArguments: [join(folder, 'program.cjs')],
    signal: interruption.signal,
    onResult: (result) => result.check.name === abortAfter && interruption.abort(),
  })
}

const statuses = (results: readonly CheckResult[]): string[] => results.map(({ status }) => status)

test.each([
  ['fail', 'While doing fail: it broke'],
  ['crash', `While doing crash: the process ended with ${has('posix') ? 'SIGKILL' : 'exit code 1'}\nFATAL ERROR\n`],
  ['quit', 'While doing quit: the process ended with exit code 0\n'],
])('after a check that does %s, the rest run in a new process', async (name, detail) => {
  const results = await run([check('a'), check(name), check('b'), check('c')])
  expect(statuses(results)).toEqual(['passed', 'failed', 'passed', 'passed'])
  expect(results[1]?.detail).toBe(detail)
  const [a, , b, c] = results.map((result) => result.detail.split(' ')[1])
  expect(b).not.toBe(a)
  expect(c).toBe(b)
})

test('a check that blocks its process is ended at its limit', async () => {
  const results = await run([check('a'), { ...check('hang'), limitMs: 200 }, check('b')])
  expect(statuses(results)).toEqual(['passed', 'failed', 'passed'])
  expect(results[1]?.detail).toMatch(/no result within 0.2 s$/)
})

test('what needs a failed check is not run, and takes no result of another', async () => {
  const results = await run([check('fail'), check('a'), check('b', 'fail'), check('c', 'b'), check('d', 'a')])
  expect(results.map(({ status, detail }) => `${status}: ${detail.replace(/ \d+$/, '')}`)).toEqual([
    'failed: While doing fail: it broke',
    'passed: a',
    'not run: needs "fail"',
    'not run: needs "b"',
    'passed: d',
  ])
})

test('an interruption ends the process, and keeps the results so far', async () => {
  const results = await run([check('a'), check('hang'), check('b')], 'a')
  expect(statuses(results)).toEqual(['passed', 'not run', 'not run'])
  expect(() => process.kill(Number(results[0]?.detail.split(' ')[1]), 0)).toThrow('ESRCH')
})
