import { expect, test } from 'vitest'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import { hasApplied } from './picture-turn.ts'

function ran(line: string, fields: Partial<CommandSummary> = {}): CommandSummary {
  const argv = line.split(' ')
  const invocation = { program: argv[0], subcommands: argv.slice(1, 2) }
  return { invocation, argv, exitCode: 0, failed: false, wrote: true, changed: true, ...fields } as CommandSummary
}
const apply = 'kubectl apply -f web.yaml'
const refused = { exitCode: 1, failed: true, changed: false }
const running = { exitCode: undefined } as unknown as Partial<CommandSummary>

test.each<[string, CommandSummary[], boolean]>([
  ['an apply', [ran(apply)], true],
  ['a create from a file', [ran('kubectl create --filename=web.yaml')], true],
  ['a chart', [ran('helm upgrade web .')], true],
  ['an apply, then a watch', [ran(apply), ran('kubectl get pods -w', { ...running, wrote: false })], true],
  ['an apply that changes nothing', [ran(apply, { changed: false })], false],
  ['a refused apply', [ran(apply, refused)], false],
  ['an apply that is refused in part', [ran(apply, { ...refused, changed: true })], false],
  ['an apply that still runs', [ran(apply, running)], false],
  ['an apply, then a refused one', [ran(apply), ran(apply, refused)], false],
  ['a new namespace', [ran('kubectl create namespace shop')], false],
  ['a deletion by the file', [ran('kubectl delete -f web.yaml')], false],
])('whether the picture gets its turn after %s', (_, line, expected) => {
  expect(hasApplied(line)).toBe(expected)
})
