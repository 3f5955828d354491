import { flushPromises } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { bridge } from '../../shared/bridge/bridge.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import StoryCaption from '../../shell/story/StoryCaption.vue'
import { eventually, show, withLab } from '../../testing/mount.ts'
import StoryPanel from './StoryPanel.vue'

const chapter = { key: 'a', actor: 'You', title: 'A', sentence: 'You ask.', facts: [], deltas: [], steps: [] }
const failed = { failed: true, exitCode: 1, state: 'failed' }

/** Runs a line with a command for each entry, which has the command's fields and its story's `state`. */
async function run(line: Record<string, Record<string, unknown>>) {
  withLab()
  const common = {
    origin: 'command',
    lineId: 'line',
    startedAt: 0,
    exitCode: 0,
    notable: true,
    components: [],
    rootIds: [],
  }
  const commands = Object.entries(line).map(([id, fields]) => ({
    ...common,
    id,
    title: id,
    argv: [id, '-v'],
    ...fields,
  }))
  const storyOf = (id, state = line[id].state ?? 'done') => ({
    chapters: [chapter],
    outcome: { state, title: `Story ${id} is ${state}`, sentence: '' },
    watched: [],
    pods: [],
  })
  const listeners = new Map()
  const { listen } = bridge()
  vi.spyOn(bridge(), 'listen').mockImplementation((name, argument, emit, end) => {
    if (name === 'observe.commands') emit(commands.toReversed())
    else if (name !== 'observe.story') return listen(name, argument, emit, end)
    else {
      listeners.set(argument, emit)
      emit(storyOf(argument.subject.id))
    }
    return () => listeners.delete(argument)
  })
  const caption = show(StoryCaption)
  await eventually(() => expect(caption.get('p').text()).not.toBe(''))
  await flushPromises()
  return {
    caption,
    shown: () => [
      caption.find('.caption > .mark').exists() && caption.get('.caption > .mark').classes()[1],
      caption.get('p').text(),
    ],
    async finish(id) {
      line[id].state = 'done'
      for (const [{ subject }, emit] of [...listeners]) if (subject.id === id) emit(storyOf(id))
      await flushPromises()
    },
  }
}

test('a line whose first command failed offers that failure, and is named as a whole', async () => {
  const { caption, shown } = await run({ a: failed, b: {} })
  expect(shown()).toEqual(['failed', 'Command 1 of 2: Story a is failed.'])
  expect(caption.get('.subject').attributes('aria-label')).toBe('Story of a -v; b -v')
})

test('a call that got an error is a failure too, although its client exited with 0', async () => {
  const { shown } = await run({ a: { notable: false, hasCalls: true, state: 'failed' }, b: {} })
  expect(shown()).toEqual(['failed', 'Command 1 of 2: Story a is failed.'])
})

test('a failure that the line expects is mentioned, and leaves it without a tick', async () => {
  const { shown } = await run({ a: { ...failed, isTested: true }, b: {} })
  expect(shown()).toEqual([false, 'Command 2 of 2 (command 1 failed): Story b is done.'])
})

test('a line is done only when all its stories are', async () => {
  const { shown, finish } = await run({ a: { state: 'waiting' }, b: {}, read: { notable: false } })
  expect(shown()).toEqual(['pending', 'Command 1 of 3: Story a is waiting.'])
  await finish('a')
  expect(shown()).toEqual(['completed', 'Story a is done. Story b is done.'])
})

test('a line with more stories than are read gets no tick', async () => {
  const { shown } = await run(Object.fromEntries([...'abcdefghi'].map((id) => [id, {}])))
  expect(shown()).toEqual([false, 'Command 9 of 9: Story i is done.'])
})

test('the last command’s story opens at the failure, and leads to each other command', async () => {
  await run({ a: failed, b: {} })
  usePlayer().openLatest()
  const panel = show(StoryPanel, { props: { rootId: 0 } })
  await flushPromises()
  expect(panel.get('h2').text()).toBe('Story a is failed')
  const buttons = panel.findAll('[aria-label="Commands of this line"] button')
  expect(buttons.map((each) => each.attributes('aria-label'))).toEqual(['Command 1, failed', 'Command 2, done'])
  await buttons[1].trigger('click')
  await flushPromises()
  expect([useNavigation().following.follow, panel.get('h2').text()]).toEqual(['b', 'Story b is done'])
})

test.each([
  ['a change, and a wait for it', { a: {}, wait: { notable: false } }, 'a'],
  ['a change that waits, and one that is done', { a: { state: 'waiting' }, b: {} }, 'a'],
  ['a call that got an error, and a change', { a: { notable: false, hasCalls: true, state: 'failed' }, b: {} }, 'a'],
  ['two changes, and a look', { a: {}, b: {}, look: { notable: false } }, 'b'],
])('the key, the caption’s button and the terminal open the same story for %s', async (_, line, id) => {
  await run(line)
  const player = usePlayer()
  const fromTerminal = useCommands().all.map((command) => () => player.openLine(command))
  for (const open of [player.toggle, player.openLatest, ...fromTerminal]) {
    open()
    await eventually(() => expect(useNavigation().following.follow).toBe(id))
    player.close()
    await eventually(() => expect(useNavigation().following.follow).toBeUndefined())
  }
})
