import { expect, test } from 'vitest'
import type { CommandSummary } from '../../../../preload/contract/history.ts'
import { latestStory } from './latest-story.ts'

const command = (id: string, fields: Partial<CommandSummary> = {}): CommandSummary =>
  ({ id, origin: 'command', failed: false, changed: false, components: ['api-server'], ...fields }) as CommandSummary
const read = command('read')
const write = command('write', { changed: true })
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
  expect(latestStory(stories, commands)).toBe(shown)
})
