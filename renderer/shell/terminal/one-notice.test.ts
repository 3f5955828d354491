import { flushPromises } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { defineComponent } from 'vue'
import StoryPanel from '../../map/story/StoryPanel.vue'
import { bridge } from '../../shared/bridge/bridge.ts'
import Toasts from '../../shared/components/Toasts.vue'
import { useHints } from '../../shared/stores/hints.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useNotice } from '../../shared/stores/notices.ts'
import { usePanel } from '../../shared/stores/panel.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { eventually, show, withLab } from '../../testing/mount.ts'
import StoryCaption from '../story/StoryCaption.vue'
import TerminalHint from './TerminalHint.vue'

const command = {
  id: 'exec',
  origin: 'command',
  title: 'kubectl exec',
  argv: ['kubectl', 'exec', 'api'],
  startedAt: 0,
  exitCode: 1,
  failed: true,
  notable: true,
  components: [],
  rootIds: [],
}
const chapter = { key: 'a', actor: 'You', title: 'A', sentence: 'You ask.', facts: [], deltas: [], steps: [] }
const failure = {
  type: 'refused',
  state: 'failed',
  title: 'kubectl exec failed',
  titleBeside: 'The command failed',
  sentence: 'Reason.',
  isDiagnosis: true,
}

/** The hint and the story use different words, so that only their identity can match them. */
async function open(outcomeFields = {}, hintFields = {}) {
  withLab()
  const hint = { id: 1, commandId: 'exec', topic: 'cluster', text: 'Advice.', ...hintFields }
  const values = {
    'observe.commands': [command],
    'observe.story': { chapters: [chapter], outcome: { ...failure, ...outcomeFields }, watched: [], pods: [] },
    'hints.state': { recent: [hint], currentId: 1 },
  }
  const { listen } = bridge()
  vi.spyOn(bridge(), 'listen').mockImplementation((name, argument, emit, end) => {
    if (!(name in values)) return listen(name, argument, emit, end)
    emit(values[name])
    return () => {}
  })
  const [caption, line] = [show(StoryCaption), show(TerminalHint)]
  await eventually(() => expect(line.text()).toContain('Advice.'))
  await flushPromises()
  return { caption: () => caption.get('p').text(), line }
}

async function openPanel() {
  usePlayer().open('exec')
  usePanel().show({ part: 'map', title: 'Story' })
  const panel = show(StoryPanel, { props: { rootId: 0 } })
  await flushPromises()
  return panel
}

test('the caption leaves the reason to a hint about the same command, and does not name the command again', async () => {
  const { caption } = await open()
  expect(caption()).toBe('The command failed.')
  useHints().dismiss()
  await flushPromises()
  expect(caption()).toBe('The command failed. Reason.')
})

test('a hint in a hidden terminal takes nothing from the caption', async () => {
  const { caption } = await open()
  useSettings().terminalOpen = false
  await flushPromises()
  expect(caption()).toBe('The command failed. Reason.')
})

test.each([
  ['another command', {}, { commandId: 'other' }, true],
  ['a success', { state: 'done' }, {}, true],
  ['another finding', { problem: { id: 'a' } }, { commandId: 'other', findingId: 'b' }, true],
  ['the same finding', { problem: { id: 'a' } }, { commandId: 'other', findingId: 'a' }, false],
])('whether the caption keeps its reason beside a hint about %s', async (_, outcome, hint, isKept) => {
  const { caption } = await open(outcome, hint)
  expect(caption().includes('Reason.')).toBe(isKept)
})

test('an open story that gives the cause leaves the hint only its correction', async () => {
  const { line } = await open({}, { correction: 'kubectl exec web' })
  const panel = await openPanel()
  expect(panel.text()).toContain('Reason.')
  expect(panel.text() + line.text()).not.toContain('Advice.')
  expect(line.text()).toContain('kubectl exec web')
})

test('a story that would only quote a refusal gives the hint as its reason, and the correction stands once', async () => {
  const { line } = await open({ isDiagnosis: false }, { correction: 'kubectl exec web' })
  const panel = await openPanel()
  const count = (text: string) => (panel.text() + line.text()).split(text).length - 1
  const reason = () => panel.get('[aria-label=Outcome]').text()
  expect([reason(), count('Advice.'), count('kubectl exec web')]).toEqual(['Advice.', 1, 1])
  useHints().dismiss()
  await flushPromises()
  expect([reason(), count('Advice.'), count('kubectl exec web')]).toEqual(['Advice.', 1, 1])
})

test.each([
  ['exec', false],
  ['other', true],
])('whether a toast about the command %s is drawn beside the caption', async (actionId, isDrawn) => {
  await open({ state: 'done' })
  const toasts = show(Toasts)
  useToasts().note('Applied', '', () => [{ actionId }])
  await flushPromises()
  expect([toasts.text(), toasts.find('.toast').exists()]).toEqual(['Applied', isDrawn])
})

test('the inspector’s finding silences the hint and the caption’s reason, but only while it is in sight', async () => {
  const { caption, line } = await open({}, { findingId: 'a' })
  show(defineComponent(() => (useNotice('inspector', () => [{ findingId: 'a' }]), () => null)))
  useNavigation().selectProcess('kubelet@worker-1')
  await flushPromises()
  expect([line.text(), caption()]).toEqual(['', 'The command failed.'])
  usePanel().show({ part: 'fields', title: 'Field reference' })
  await flushPromises()
  expect(line.text()).toBe('Advice.')
})
