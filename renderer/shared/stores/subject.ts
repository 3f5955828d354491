import { defineStore } from 'pinia'
import { computed, ref, shallowRef, watch, toRef } from 'vue'
import { objectKey } from '../../../main/api/machinery/component-record.ts'
import { componentDeclarations, viewOfComponent, type ComponentName } from '../../../preload/contract/components.ts'
import type { CommandSummary, Subject } from '../../../preload/contract/history.ts'
import type { ObjectKey } from '../../../preload/contract/topics/records.ts'
import { useCommands } from './commands.ts'
import { latestLine } from '../../../main/explain/story/share/latest-line.ts'
import { lineOf, storyOfLine } from '../../../main/explain/story/share/typed-line.ts'
import { useLesson } from './lessons.ts'
import { useLineParts } from './line.ts'
import { placeOf, useNavigation } from './navigation.ts'
import { usePanel } from './panel.ts'
import { storyPictureAt } from './story-pictures.ts'
import { useStory, type FollowedObject } from './story.ts'
import { isOffered } from '../bridge/availability.ts'

/** The views whose path names a node or a controller. */
const namesInstance: ReadonlySet<string> = new Set(['nodes', 'kube-proxy', 'runtime', 'controllers'])
const componentsByView = new Map(
  (Object.keys(componentDeclarations) as ComponentName[]).map((name) => [viewOfComponent(name), name]),
)

/** The ids of the commands that the window saw last. It outlives the stores. */
let knownCommands: ReadonlySet<string> | undefined

const keyOf = ({ kind, namespace, name }: FollowedObject): ObjectKey => objectKey(kind, `${namespace}/${name}`)

const lineKey = ({ id, lineId }: CommandSummary): string => lineId ?? id

/**
 * What the window tells the story of. The caption offers the newest story, or the one that the user chose. A dashboard
 * is about a chosen story, and otherwise about the line that the user typed last.
 */
export const useSubject = defineStore('subject', () => {
  const commands = useCommands()
  const lesson = useLesson()
  const navigation = useNavigation()
  const panel = usePanel()
  const selected = computed(() =>
    navigation.selection?.type === 'object' ? keyOf(navigation.selection.reference) : undefined,
  )
  /** The component whose dashboard is open. */
  const component = computed(() => componentsByView.get(navigation.place.view))
  const hasView = computed(() => component.value !== undefined || navigation.place.view === 'map')
  const picture = computed(() => storyPictureAt(navigation.place))
  const isOnMap = computed(() => picture.value !== undefined)
  const isOpen = computed(
    () => isOnMap.value || (component.value !== undefined && navigation.following.step !== undefined),
  )
  const chosen = computed(() => navigation.following.follow)
  /** The object that is followed only because the inspector shows it. */
  const inspected = ref<string>()

  /** The route `api-server/commands` shows the last command of a lesson's page, even one that only reads. */
  const followsCommands = computed(() => component.value === 'api-server' && navigation.place.path[0] === 'commands')
  /** Such a page begins without a story, as does each page of a guide. */
  const ofEarlierPages = shallowRef<ReadonlySet<string>>(new Set())
  const isOfPage = ({ id }: CommandSummary): boolean => !ofEarlierPages.value.has(id)
  function latestOf(counts: (command: CommandSummary) => boolean): CommandSummary | undefined {
    if (followsCommands.value) return commands.begun.find((each) => isOfPage(each) && counts(each))
    return latestLine(commands.stories.filter(counts), commands.begun.filter(counts))
  }
  const newest = computed(() => latestOf((each) => !lesson.presentation.tellsOnMap || isOfPage(each)))
  const lineParts = useLineParts(
    () => (chosen.value === undefined ? newest.value : commands.byId(chosen.value)),
    () => hasView.value,
  )
  const latest = computed(() => (followsCommands.value ? newest.value : (storyOfLine(lineParts.value) ?? newest.value)))
  const offeredId = computed(() => (isOffered('observe.story') ? (chosen.value ?? latest.value?.id) : undefined))
  const offered = useStory(
    offeredId,
    () => hasView.value,
    () => ({ deltas: isOnMap.value, ...(picture.value === 'story' && { board: true }) }),
  )
  const isChosen = computed(() => {
    if (isOpen.value) return true
    if (chosen.value === undefined || chosen.value !== inspected.value) return chosen.value !== undefined
    return !component.value || (offered.story?.components.includes(component.value) ?? true)
  })
  /**
   * A read counts if it was typed in the lab, because other clients poll. It does not replace a change on its own line or
   * in a lesson, where it only looks at the result.
   */
  const lastCommand = computed(() => {
    if (followsCommands.value) return latestOf(() => true)
    const act = commands.stories.find(({ origin }) => origin !== 'cluster')
    const typed = commands.begun.find(({ argv }) => argv)
    const isSameLine = typed?.lineId !== undefined && typed.lineId === act?.lineId
    const isRead = typed && (!act || (!lesson.state && typed.startedAt > act.startedAt && !isSameLine))
    return isRead ? typed : act
  })
  /**
   * A lesson's page describes the work on its dashboard, and may go on with commands that give the component nothing.
   * They do not replace that work.
   */
  const workOfPage = computed(() => {
    const own = component.value
    if (!own || placeOf(`#/${lesson.state?.page.view ?? ''}`).view !== navigation.place.view) return undefined
    const candidates = followsCommands.value ? commands.begun : commands.stories
    return candidates.find((each) => isOfPage(each) && each.origin !== 'cluster' && each.components.includes(own))
  })
  const keptId = computed(() => workOfPage.value?.id)
  /** The lines that had begun when the user chose Now. A loop that one of them still runs is no new command. */
  const linesBeforeNow = shallowRef<ReadonlySet<string>>()
  const prefersNow = computed(() => {
    const last = lastCommand.value
    return linesBeforeNow.value !== undefined && (!last || linesBeforeNow.value.has(lineKey(last)))
  })
  const shownId = computed(() => {
    if (isChosen.value || !component.value) return offeredId.value
    return isOffered('observe.story') ? (keptId.value ?? lastCommand.value?.id) : undefined
  })
  const shown = useStory(
    shownId,
    () => shownId.value !== offeredId.value,
    () => ({ deltas: false }),
  )
  const line = computed((): readonly CommandSummary[] => {
    const { command } = shown
    if (!command) return []
    return component.value !== undefined && !isOpen.value ? lineOf(command, commands.begun) : [command]
  })
  const hasSeveralCommands = computed(() => line.value.length > 1)
  const current = computed((): Subject | undefined =>
    shown.subject?.type === 'command' && hasSeveralCommands.value
      ? { ...shown.subject, withLine: true }
      : shown.subject,
  )

  /** The dashboard whose earlier work is followed. That subject means nothing in another view. */
  let earlierWorkOf: ComponentName | undefined

  function choose(follow: string): void {
    inspected.value = undefined
    earlierWorkOf = undefined
    const isSame = follow === offeredId.value
    // Each picture finds the subject's own instance.
    const { view, path, tab } = navigation.place
    const place = isSame ? navigation.place : { view, path: namesInstance.has(view) ? [] : path, tab }
    navigation.replace(place, { follow, step: isSame ? navigation.following.step : undefined })
  }

  /** Closes the story too. */
  function release(): void {
    earlierWorkOf = undefined
    inspected.value = undefined
    navigation.replace(isOnMap.value ? { view: 'map', path: [] } : navigation.place, {})
  }

  watch([selected, () => navigation.selections], ([key]) => {
    // An object of an open story can be inspected without leaving it.
    if (key === undefined || !isOffered('observe.story') || isOpen.value) return
    choose(key)
    inspected.value = key
  })
  // The user's next command or fault takes the caption. The first list of commands is no news.
  watch([() => commands.lastAct?.id, () => commands.isLoaded], ([next], [, wasLoaded]) => {
    if (wasLoaded && next !== undefined && chosen.value !== next) release()
  })
  // A route that was typed names no subject, but the inspector may still show one.
  watch(
    () => navigation.place,
    () => {
      if (chosen.value === undefined && inspected.value !== undefined && inspected.value === selected.value)
        navigation.replace(navigation.place, { follow: inspected.value })
      else if (navigation.following.step !== undefined && !isOpen.value) release()
    },
  )
  watch([component, isOpen], () => {
    // A story that the user has opened leads from view to view.
    if (isOpen.value) earlierWorkOf = undefined
    else if (earlierWorkOf && earlierWorkOf !== component.value) release()
  })
  // A story that is left at its first chapter has no step in the route.
  watch([isOnMap, chosen], ([isOn, id], [wasOn, before]) => {
    if (wasOn && !isOn && !component.value && id === before) release()
  })
  watch(
    () => lesson.state?.pageIndex,
    (_, before) => {
      linesBeforeNow.value = undefined
      if (before === undefined) return
      ofEarlierPages.value = new Set(commands.everything.map(({ id }) => id))
      release()
    },
  )
  // Another lab gets new stores, but the same route. A branch shares the subject's history, and keeps it.
  let isNewLab = knownCommands !== undefined
  watch(
    () => commands.isLoaded && commands.everything,
    (all) => {
      if (!all) return
      if (isNewLab && !all.some((each) => knownCommands?.has(each.id))) release()
      isNewLab = false
      if (all.length > 0 || !knownCommands) knownCommands = new Set(all.map((each) => each.id))
    },
  )

  return {
    component,
    /** The open view can show a story. */
    hasView,
    /** The user is going through the story, on the map or in a dashboard. */
    isOpen,
    isOnMap,
    /** The picture in which the map shows the open story. */
    picture,
    /** The panel tells the story, so the caption does not. */
    isInPanel: computed(() => isOnMap.value && panel.shown === 'map'),
    /** What the caption is about. */
    offered,
    /** The commands of the line that the offered one was typed in, if there are several. */
    lineParts,
    /** What the picture is about. */
    current,
    /** The commands of that subject, oldest first. A dashboard takes a typed line as a whole. */
    line,
    command: computed(() => shown.command),
    object: computed(() => shown.object),
    text: computed(() => (shownId.value === offeredId.value ? offered.text : shown.text)),
    story: computed(() => (shownId.value === offeredId.value ? offered.story : shown.story)),
    showsSecrets: toRef(offered, 'showsSecrets'),
    way: toRef(offered, 'way'),
    isChosen,
    /** The subject is the work for a lesson's page. */
    isKept: computed(() => keptId.value !== undefined && keptId.value === shownId.value),
    /** The subject is the user's last line or fault. */
    isLast: computed(() => line.value.some(({ id }) => id === lastCommand.value?.id)),
    /** The picture stays empty until the learner runs a command. */
    awaitsCommand: computed(() => followsCommands.value && shownId.value === undefined),
    canRelease: computed(() => chosen.value !== undefined),
    followCommand: choose,
    /** Follows a subject only until the user leaves the open dashboard. */
    followEarlierWork(follow: string): void {
      choose(follow)
      earlierWorkOf = component.value
    },
    /** Follows an object without opening the inspector. */
    followObject: (followedObject: FollowedObject): void => choose(keyOf(followedObject)),
    release,
    /** The user has chosen Now. It holds in every dashboard until their next command, except while they follow a subject. */
    showsNow: computed(() => prefersNow.value && !isChosen.value),
    showNow(): void {
      linesBeforeNow.value = new Set(commands.everything.map(lineKey))
      if (chosen.value !== undefined) release()
    },
    leaveNow: (): void => void (linesBeforeNow.value = undefined),
  }
})
