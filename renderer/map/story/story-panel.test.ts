import { flushPromises } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { hiddenReason } from '../../../preload/contract/finding.ts'
import { bridge } from '../../shared/bridge/bridge.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import StoryCaption from '../../shell/story/StoryCaption.vue'
import { eventually, show, withLab } from '../../testing/mount.ts'
import StoryPanel from './StoryPanel.vue'

const stepOf = (key, fields) => ({
  key,
  actor: 'You',
  title: `title ${key}`,
  sentence: `You do ${key}.`,
  time: 0,
  until: 0,
  facts: [],
  deltas: [],
  ...fields,
})
const chapterOf = (key, fields) => ({ ...stepOf(key, fields), steps: [stepOf(`${key}-step`, fields)] })
const secretCause = 'The tag has a typo.'
const outcome = { state: 'waiting', title: 'The result', sentence: `The ${'long '.repeat(30)}reason. And its end.` }
const story = {
  chapters: [chapterOf('a', { component: 'api-server' }), chapterOf('b')],
  also: {
    summary: 'something else',
    chapters: [
      chapterOf('x', { component: 'scheduler' }),
      chapterOf('y', { isDiagnosis: true, sentence: secretCause }),
    ],
  },
  outcome,
  watched: ['Node//worker-1'],
  components: [],
  pods: [],
}
const follow = 'follow=Pod/default/web'

/** `others` are the values of further streams. */
async function open(route, told = story, others = {}) {
  withLab()
  const queries = []
  const { listen } = bridge()
  const values = { 'observe.story': told, ...others }
  vi.spyOn(bridge(), 'listen').mockImplementation((name, argument, emit, end) => {
    if (name === 'observe.story') queries.push(argument)
    if (!(name in values)) return listen(name, argument, emit, end)
    emit(values[name])
    return () => {}
  })
  // A new lab drops the route's subject when its commands arrive.
  const player = usePlayer()
  await eventually(() => expect(useCommands().isLoaded).toBe(true))
  await flushPromises()
  location.hash = `#/${route}`
  const panel = route.startsWith('map/story') ? show(StoryPanel, { props: { rootId: 0 } }) : show(StoryCaption)
  await eventually(() => expect(queries).not.toEqual([]))
  await flushPromises()
  return { panel, queries, player }
}

function walk(move, count) {
  return Array.from({ length: count }, () => (move(), useNavigation().following.step))
}

test('has the whole outcome and the path, and Next leaves Also closed', async () => {
  const { panel, player } = await open(`map/story?${follow}`)
  expect(panel.findAll('[data-chapter]').map((each) => each.text())).toEqual([
    outcome.sentence,
    '1You do a.',
    '2You do b.',
  ])
  expect(walk(player.next, 3)).toEqual(['b', 'outcome', 'outcome'])
  await flushPromises()
  expect(panel.get('[aria-expanded=false][data-also]').text()).toBe('Also: something else')
})

test('an empty outcome and an absent Also leave nothing', async () => {
  const told = { ...story, also: undefined, outcome: { ...outcome, sentence: '' } }
  const { panel } = await open(`map/story?${follow}`, told)
  expect(panel.findAll('[aria-label=Outcome] *, [data-also]')).toEqual([])
})

test('a chapter under Also can be chosen, walked from and entered, and closing Also leaves it', async () => {
  const { panel, player } = await open(`map/story?${follow}`)
  await panel.get('[data-also]').trigger('click')
  await panel.get('[aria-label=Also] [tabindex="0"]').trigger('click')
  expect(panel.findAll('[aria-current=step]').map((each) => each.text())).toEqual(['You do x.'])
  expect([...walk(player.next, 1), ...walk(player.previous, 2)]).toEqual(['y', 'x', 'b'])
  player.go(story.also.chapters[1])
  expect(walk(player.next, 1)).toEqual(['outcome'])
  player.go(story.also.chapters[0])
  await flushPromises()
  await panel.get('[aria-label=Also] .link').trigger('click')
  expect(panel.get('[aria-label=Steps]').text()).toContain('You do x-step.')
  player.back()
  await flushPromises()
  await panel.get('[aria-expanded=true][data-also]').trigger('click')
  expect([panel.find('[aria-label=Also]').exists(), useNavigation().following.step]).toEqual([false, 'outcome'])
})

test('a route to a chapter under Also opens it, and a hidden diagnosis is hidden there', async () => {
  const { panel, player } = await open(`map/story?${follow}&step=y`)
  expect(panel.get('[aria-label=Also] [aria-current=step]').text()).toBe(secretCause)
  useDiagnosisVisibility().setMode('on-request')
  await flushPromises()
  expect(panel.get('[aria-label=Also] [aria-current=step]').text()).toContain(hiddenReason)
  expect(JSON.stringify(player.story)).not.toContain(secretCause)
})

test('a dashboard finds its own chapter under Also', async () => {
  const { player } = await open(`scheduler?${follow}`)
  expect(player.steps.map(({ key }) => key)).toEqual(['a-step', 'b-step', 'x-step', 'y-step'])
  expect(walk(player.next, 1)).toEqual(['x'])
  await flushPromises()
  expect([useNavigation().place.view, player.isAside, player.step.title]).toEqual(['scheduler', true, 'title x'])
})

test('links to each other story once', async () => {
  const [edit, scale] = ['edit', 'scale'].map((id) => ({ id, title: `kubectl ${id}` }))
  const told = { ...story, outcome: { ...outcome, related: [edit, scale], continuedBy: scale } }
  const links = (await open(`map/story?${follow}`, told)).panel.findAll('[aria-label="Other stories"] button')
  expect(links.map((each) => each.get('span').text())).toEqual([edit.title, scale.title])
  await links[1].trigger('click')
  expect(useNavigation().following.follow).toBe('scale')
})

test.each([`map/story?${follow}`, `map?${follow}`])('%s shows an ended reason after its label', async (route) => {
  const ended = { label: 'Earlier', sentence: 'Pod `a` fails.', isFirst: true }
  const { panel } = await open(route, { ...story, outcome: { ...outcome, sentence: '', ended } })
  expect(panel.text()).toContain('Earlier: Pod a fails.')
})

test('the line under the map gives the outcome before a countdown', async () => {
  const countdown = { object: 'Node//worker-1', at: Date.now(), sentence: 'a pod is evicted', event: 'the eviction' }
  const { panel } = await open(`map?${follow}`, story, { 'observe.countdowns': [countdown] })
  const [start, end] = panel.get('p').text().split(outcome.sentence)
  expect([start, end]).toEqual(['The result. ', expect.stringContaining(countdown.sentence)])
})

test.each([true, undefined])('with everyStep %s in its lesson, the window asks for that', async (everyStep) => {
  const lesson = { id: 'a', kind: 'tour', everyStep, page: {}, pageIndex: 0 }
  const { queries } = await open(`map?${follow}`, story, { 'lesson.state': lesson })
  expect(queries.at(-1).everyStep).toBe(everyStep)
})
