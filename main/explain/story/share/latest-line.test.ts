import { expect, test } from 'vitest'
import type { CommandSummary } from '../../../../preload/contract/history.ts'
import { latestLine } from './latest-line.ts'
import { lineOf, partOf, storyOfLine } from './typed-line.ts'

const command = (id: string, fields: Partial<CommandSummary> = {}): CommandSummary =>
  ({ id, origin: 'command', failed: false, changed: false, components: ['api-server'], ...fields }) as CommandSummary
const read = command('read')
const write = command('write', { changed: true, notable: true })
const forbidden = command('forbidden', { failed: true })
const unanswered = command('unanswered', { failed: true, components: [] })
const curl = command('curl', { failed: true, components: ['kube-proxy'] })
const halfApplied = command('half applied', { failed: true, changed: true })

test.each([
  [[read], read],
  [[write, read], write],
  [[read, forbidden], forbidden],
  [[forbidden, read], read],
  [[write, forbidden, read], read],
  [[unanswered, read], read],
  [[curl, read], curl],
  [[halfApplied, read], halfApplied],
])('a read replaces only a failure of its own components (%#)', (inOrder, shown) => {
  const commands = inOrder.toReversed()
  const stories = commands.filter(({ failed, changed }) => failed || changed)
  expect(latestLine(stories, commands)).toBe(shown)
})

const inLine = (each: CommandSummary, fields = {}): CommandSummary => ({ ...each, lineId: 'line', ...fields })

test.each([
  ['a; b', [inLine(forbidden), inLine(write)], 'forbidden'],
  ['a; a read', [inLine(forbidden), inLine(read)], 'forbidden'],
  ['a || b', [inLine(forbidden, { isTested: true }), inLine(write)], 'write'],
  ['a || b, where both fail', [inLine(forbidden, { isTested: true }), inLine(curl)], 'curl'],
  ['a && a read', [inLine(write), inLine(read)], 'write'],
  ['a dry run; a read', [inLine(command('dry', { wrote: true })), inLine(read)], 'dry'],
  ['a || a read', [inLine(forbidden, { isTested: true }), inLine(read)], 'read'],
  ['two failures', [inLine(curl), inLine(forbidden)], 'curl'],
  ['a; b, and a read on the next line', [inLine(forbidden), inLine(write), read], 'read'],
])('a line’s story is its unplanned failure, or else its last change: %s', (_, inOrder, shown) => {
  const commands = inOrder.toReversed()
  const stories = commands.filter(({ failed, changed }) => failed || changed)
  const parts = lineOf(latestLine(stories, commands)!, commands).map((each) => partOf(each, undefined))
  expect(storyOfLine(parts)?.id).toBe(shown)
})
