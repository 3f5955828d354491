import { defineStore } from 'pinia'
import { computed, onScopeDispose, ref, shallowRef, watch } from 'vue'
import { lineOf, storyOfLine } from '../../../main/explain/story/share/typed-line.ts'
import { viewOfComponent } from '../../../preload/contract/components.ts'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import { momentAfter, type StoryMoment } from '../../../preload/contract/story-moment.ts'
import { commandStepKey, outcomeKey, type Chapter, type StoryStep } from '../../../preload/contract/story.ts'
import { lengthOf, type Prose } from '../../../main/text/marked-text.ts'
import { chapterAt, viewChapter } from '../bridge/past.ts'
import { reuseEqual } from '../bridge/reuse-equal.ts'
import { useCommands } from './commands.ts'
import { useLab } from './lab.ts'
import { useLesson } from './lessons.ts'
import { readLineParts } from './line.ts'
import { placeOf, useNavigation } from './navigation.ts'
import { isPresenting } from './presenting.ts'
import { placeOfPicture, storyPictureAt, type StoryPicture } from './story-pictures.ts'
import { useSubject } from './subject.ts'
import { useToasts } from './toasts.ts'
import { call } from '../bridge/bridge.ts'

/** About 240 words a minute, and a look at the picture. */
const readingMs = (sentence: Prose): number => 1_200 + lengthOf(sentence) * 40

const stepsOf = (chapters: readonly Chapter[]): StoryStep[] => chapters.flatMap(({ steps }) => steps)

/**
 * The position in the subject's story: a chapter, a step inside it, or the outcome. Each is shown in the story's
 * picture, on the cluster, or in its component's picture, which has stages of its own.
 */
export const usePlayer = defineStore('player', () => {
  const commands = useCommands()
  const lab = useLab()
  const lesson = useLesson()
  const navigation = useNavigation()
  const subject = useSubject()
  const toasts = useToasts()
  const chapters = computed(() => subject.story?.chapters ?? [])
  const asides = computed(() => subject.story?.also?.chapters ?? [])
  const isNamed = (each: Chapter): boolean => [each, ...each.steps].some(({ key }) => key === navigation.following.step)
  const isAside = computed(() => subject.isOpen && !chapters.value.some(isNamed) && asides.value.some(isNamed))
  /** What Next walks: the path, unless the reader has chosen a chapter under Also. Both end at the outcome. */
  const walked = computed(() => (isAside.value ? asides.value : chapters.value))
  const walkedSteps = computed(() => stepsOf(walked.value))
  /** The chapter's index in `walked`: -1 while the story is closed, and the number of chapters at the outcome. */
  const index = computed<number>((previous = 0) => {
    const { step: key } = navigation.following
    if (!subject.isOpen || !subject.story) return -1
    if (key === outcomeKey) return chapters.value.length
    // A failed call opens at the hop that decided it.
    const { call: told, outcome } = subject.story
    const opensAt = key === undefined && outcome.state === 'failed' ? told?.deciding : undefined
    const found = walked.value.findIndex((each) => isNamed(each) || each.key === opensAt)
    // A chapter can move into another while the story grows.
    return found >= 0 ? found : key === undefined ? 0 : Math.min(Math.max(0, previous), chapters.value.length)
  })
  const chapter = computed(() => walked.value[index.value])
  const inner = computed(() => chapter.value?.steps.find(({ key }) => key === navigation.following.step))
  const step = computed((): StoryStep | undefined => inner.value ?? chapter.value)
  /** One sentence for each stage of the open picture. */
  const stages = shallowRef<readonly Prose[]>([])
  const stage = ref<number>()
  const playing = ref(false)
  /** Whether the walk goes through the pictures. A step that has no picture is shown on the map in between. */
  let inPictures = subject.component !== undefined
  const playsByItself = computed(() => isPresenting.value || lesson.presentation.tellsOnMap)
  /** A lesson's page can name the picture that its stories open on. */
  const pictureOfPage = computed(() => storyPictureAt(placeOf(`#/${lesson.state?.page.view ?? ''}`)))
  /** Beside a lesson, the panel would leave the picture too little room. */
  const hasPanel = computed(() => !lesson.presentation.tellsOnMap && pictureOfPage.value !== 'story')
  const firstPicture = computed(
    (): StoryPicture => pictureOfPage.value ?? (lesson.presentation.tellsOnMap ? 'cluster' : 'story'),
  )
  /** Where the way back from a component leads. */
  let lastPicture = subject.picture
  watch([() => subject.picture, () => subject.isOpen], ([picture, isOpen]) => {
    lastPicture = isOpen ? (picture ?? lastPicture) : undefined
  })

  /** Without a target, it shows the outcome. */
  function show(target: StoryStep | undefined, inPicture = subject.component !== undefined): void {
    stage.value = undefined
    const { subject: about } = subject.offered
    const follow = about?.type === 'command' ? about.id : about?.key
    const onMap = placeOfPicture(subject.picture ?? lastPicture ?? firstPicture.value)
    const place = inPicture && target?.component ? { view: viewOfComponent(target.component), path: [] } : onMap
    navigation.replace(place, { follow, step: target?.key ?? outcomeKey })
    inPictures = inPicture && target !== undefined
  }

  /** Returns false where it can go no further. */
  function move(by: 1 | -1): boolean {
    if (stage.value !== undefined) {
      const wanted = Math.max(0, stage.value + by)
      stage.value = wanted < stages.value.length ? wanted : undefined
      return stage.value !== undefined
    }
    if (!subject.isOpen) {
      // From a dashboard, the walk begins at that component's first step.
      const { chapters: path = [], also } = subject.offered.story ?? {}
      const own = [path, also?.chapters ?? []]
        .flatMap((each) => [...each, ...stepsOf(each)])
        .find((each) => each.component === subject.component)
      show((subject.component && own) ?? path[0], own !== undefined && subject.component !== undefined)
      return true
    }
    const row: readonly StoryStep[] = inner.value ? walkedSteps.value : walked.value
    const wanted = (inner.value ? row.indexOf(inner.value) : index.value) + by
    if (wanted >= 0 && wanted <= row.length) show(row[wanted], inPictures)
    else if (wanted < 0 && isAside.value) show(chapters.value.at(-1), inPictures)
    return wanted < row.length
  }

  watch(
    () => navigation.place,
    () => (inPictures = subject.component !== undefined),
    { flush: 'sync' },
  )
  // A view that the user opens must stay. The timer's own move plays on.
  watch(
    () => navigation.place.view,
    () => (playing.value = false),
    { flush: 'sync' },
  )

  watch([playing, stage, () => step.value?.key], (_now, _before, onCleanup) => {
    const sentence = stage.value === undefined ? step.value?.sentence : stages.value[stage.value]
    if (!playing.value || sentence === undefined) return
    const timer = setTimeout(() => (playing.value = move(1)), readingMs(sentence))
    onCleanup(() => clearTimeout(timer))
  })
  watch([() => subject.isOpen, () => subject.hasView], ([isOpen]) => isOpen || (playing.value = false))

  // The map shows the chapter's result. The command's own step and the outcome show the present.
  const moment = computed<StoryMoment | undefined>((before) => {
    if ((subject.picture ?? 'story') === 'story' || !step.value || step.value.key === commandStepKey) return undefined
    return reuseEqual(before, momentAfter(walked.value, index.value, inner.value))
  })
  watch(moment, viewChapter, { immediate: true })
  watch(chapterAt, (at) => at === undefined && moment.value !== undefined && byHand(show)(undefined))
  onScopeDispose(() => viewChapter(undefined))

  function endStages(): void {
    if (stage.value !== undefined) playing.value = false
    stage.value = undefined
  }

  /** The command whose line is being read. A story that is opened meanwhile takes its place. */
  let awaitedLine: CommandSummary | undefined

  /** Opens a story on the map, at its first chapter or at `key`. */
  function open(id: string | undefined, key?: string, picture = firstPicture.value): void {
    awaitedLine = undefined
    // The map needs the room.
    if (!hasPanel.value) navigation.clear()
    navigation.open(placeOfPicture(picture))
    navigation.replace(placeOfPicture(picture), { follow: id, step: key })
    inPictures = false
    playing.value = key === undefined && playsByItself.value
  }

  /** Opens the story that stands for the line in which `command` was typed. */
  async function openLine(command: CommandSummary): Promise<void> {
    const isAlone = lineOf(command, commands.begun).length === 1
    awaitedLine = command
    const story = isAlone ? undefined : storyOfLine(await readLineParts(command))
    if (awaitedLine === command) open((story ?? command).id)
  }

  function byHand<A extends unknown[]>(act: (...parameters: A) => unknown): (...parameters: A) => void {
    return (...parameters) => {
      playing.value = false
      act(...parameters)
    }
  }

  return {
    story: computed(() => subject.story),
    /** The keys of the pods in the story, for the map's marks. */
    pods: computed((): ReadonlySet<string> => new Set(subject.story?.pods)),
    /** The path to the outcome. */
    chapters,
    /** The chapters under Also. */
    asides,
    /** Those of the path, and then those under Also. */
    steps: computed(() => stepsOf([...chapters.value, ...asides.value])),
    isAside,
    walked,
    index,
    chapter,
    /** The step inside the chapter, if the user went in. */
    inner,
    /** The step or the chapter that the picture shows. */
    step,
    stages,
    stage,
    playing,
    /** In Present and the guide. Elsewhere a story opens paused. */
    playsByItself,
    hasPanel,
    isAtStart: computed(() => {
      if (stage.value !== undefined) return stage.value <= 0
      return !isAside.value && (inner.value ? walkedSteps.value.indexOf(inner.value) : index.value) <= 0
    }),
    /** Keeps the chapter. */
    showIn: (picture: StoryPicture): void => navigation.replace(placeOfPicture(picture)),
    /** Without a target, it goes to the outcome. */
    go: byHand((target?: StoryStep) => show(target, subject.isOpen && subject.component !== undefined)),
    goInPicture: byHand((target: StoryStep) => show(target, true)),
    next: byHand(() => move(1)),
    previous: byHand(() => move(-1)),
    /** From the map into the step's picture, and from there into its stages. */
    deeper: byHand(() => {
      if (subject.component) stage.value ??= stages.value.length > 0 ? 0 : undefined
      else if (step.value?.component) show(step.value, true)
      else if (step.value?.leads?.route) {
        const place = placeOf(`#/${step.value.leads.route}`)
        const [follow] = step.value.about
        navigation.open(place)
        navigation.replace(place, { follow })
      }
    }),
    back: byHand(() => {
      if (stage.value !== undefined) stage.value = undefined
      else if (subject.component && subject.isOpen) show(step.value, false)
      else if (inner.value) show(chapter.value)
    }),
    toggle(): void {
      if (playing.value || stage.value !== undefined || step.value) playing.value = !playing.value
      else {
        const { subject: about } = subject.offered
        open(about?.type === 'command' ? about.id : about?.key)
      }
    },
    open,
    openLine,
    /** Opens a story that the user did not ask for. It takes neither the focus nor the editor's place. */
    openUnasked(...parameters: Parameters<typeof open>): void {
      if (navigation.showsEditor) return
      open(...parameters)
      navigation.keepFocus()
    },
    /** Opens the story of a call that the lab has kept. */
    async openCall(key: string): Promise<void> {
      const id = await call('observe.callStory', { key })
      if (!id)
        return toasts.note('The way of this call is not kept', 'It made no connection in the lab, or is too old.')
      navigation.clear()
      open(id, undefined, 'story')
    },
    openLatest(): void {
      const { latest } = commands
      if (latest) void openLine(latest)
      else if (lab.state?.restarted)
        toasts.note(
          'Earlier stories are gone',
          'A restart of the lab erases them. Run a kubectl command for a new one.',
        )
      else toasts.note('There is no story yet', 'Run a kubectl command first.')
    },
    close: byHand(() => (stage.value === undefined ? subject.release() : endStages())),
    playStages(): void {
      stage.value = stages.value.length > 0 ? 0 : undefined
      playing.value = stage.value !== undefined && playsByItself.value
    },
    endStages,
  }
})
