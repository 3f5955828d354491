import { computed, reactive, ref, watch, type Ref } from 'vue'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import { mapSteps, type StoryStep, type Story } from '../../../preload/contract/story.ts'
import { hiddenReason } from '../../../preload/contract/finding.ts'
import type { CommandSummary, ShownStory, StoryQuery, Subject } from '../../../preload/contract/history.ts'
import type { ObjectKey } from '../../../preload/contract/topics/records.ts'
import { soughtAt } from '../bridge/past.ts'
import { useLatest } from '../bridge/stream.ts'
import { commandText } from '../../../main/explain/story/share/command-text.ts'
import { literal, prose } from '../../../main/text/marked-text.ts'
import { useCommands } from './commands.ts'
import { useDiagnosisVisibility } from './diagnosis-visibility.ts'
import { useLesson } from './lessons.ts'

export type FollowedObject = Omit<ObjectReference, 'group'>

/** A subject and its story. Reactive, so do not destructure it. */
export interface SubjectStory {
  readonly subject: Subject | undefined
  readonly command: CommandSummary | undefined
  readonly object: FollowedObject | undefined
  /** The whole command, or the object's kind and name. */
  readonly text: string
  readonly story: ShownStory | undefined
  /** It could answer a lesson's open question, so only a component's facts may be drawn from it. */
  readonly isWithheld: boolean
  /** The user has asked for its secret values. That ends with the subject. */
  showsSecrets: boolean
  /** The way that the user has chosen among its calls. That ends with the subject too. */
  way: number | undefined
}

const isObjectKey = (text: string): text is ObjectKey => text.includes('/')

export function objectOf(key: ObjectKey): FollowedObject {
  const [kind = '', namespace = '', ...name] = key.split('/')
  return { kind, namespace, name: name.join('/') }
}

function withoutReason<T extends StoryStep>(step: T): T {
  const told = step.nearestRule ? { ...step, nearestRule: '', isDiagnosis: true } : step
  return step.isDiagnosis
    ? { ...told, sentence: prose`${literal(step.title)}. ${hiddenReason}`, facts: [], deltas: [] }
    : told
}

const withoutDiagnoses = (story: Story): Story => ({
  ...mapSteps(story, withoutReason),
  outcome: story.outcome.isDiagnosis
    ? { ...story.outcome, sentence: '', ended: undefined, problem: undefined }
    : story.outcome,
})

/** `id` is a command's id or an object's key. The story is read only while `isWanted`, and with the `parts` asked for. */
export function useStory(
  id: Ref<string | undefined>,
  isWanted: () => boolean,
  parts: () => Pick<StoryQuery, 'deltas' | 'board' | 'way'>,
): SubjectStory {
  const commands = useCommands()
  const diagnosis = useDiagnosisVisibility()
  const lesson = useLesson()
  const everyStep = computed(() => lesson.state?.everyStep)
  const subject = computed((): Subject | undefined => {
    if (id.value === undefined) return undefined
    return isObjectKey(id.value) ? { type: 'object', key: id.value } : { type: 'command', id: id.value }
  })
  const command = computed(() => (subject.value?.type === 'command' ? commands.byId(subject.value.id) : undefined))
  const object = computed(() => (subject.value?.type === 'object' ? objectOf(subject.value.key) : undefined))
  const showsSecrets = ref(false)
  const way = ref<number>()
  watch(id, () => ([showsSecrets.value, way.value] = [false, undefined]), { flush: 'sync' })
  const { value: latest } = useLatest('observe.story', () =>
    isWanted() && subject.value
      ? {
          subject: subject.value,
          at: soughtAt.value,
          ...parts(),
          ...(way.value !== undefined && { way: way.value }),
          ...(everyStep.value && { everyStep: true }),
          ...(showsSecrets.value && { showSecrets: true }),
          ...(!diagnosis.visible && { diagnoses: false }),
        }
      : undefined,
  )
  // The subject's last story stays while the next loads, so that a change of view or time does not blink.
  const held = computed<{ id: string | undefined; story: ShownStory | undefined }>((before) => ({
    id: id.value,
    story: latest.value ?? (before?.id === id.value ? before?.story : undefined),
  }))
  return reactive({
    subject,
    command,
    object,
    showsSecrets,
    way,
    isWithheld: computed(() => diagnosis.awaitsPrediction),
    text: computed(() => {
      const revealed = showsSecrets.value ? held.value.story?.argv : undefined
      if (command.value) return commandText({ ...command.value, argv: revealed ?? command.value.argv })
      if (!object.value) return 'a command that is not in this lab’s history'
      const { kind, namespace, name } = object.value
      return `${kind} ${namespace && namespace !== 'default' ? `${namespace}/` : ''}${name}`
    }),
    story: computed(() => {
      const { story } = held.value
      return story && !diagnosis.visible ? withoutDiagnoses(story) : story
    }),
  }) as SubjectStory
}
