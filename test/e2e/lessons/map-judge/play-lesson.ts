/** Takes a lesson in the real window, and shows each chapter of each story on the cluster's map. */
import { stripVTControlCharacters } from 'node:util'
import type { Page } from 'playwright-core'
import type { Lesson, Step } from '../../../../main/lab/lessons/format/lesson.ts'
import { pagesOf } from '../../../../main/lab/lessons/testing/foundations.ts'
import type { Bridge } from '../../../../preload/contract/bridge.ts'
import type { CommandSummary } from '../../../../preload/contract/history.ts'
import type { LessonState } from '../../../../preload/contract/lessons.ts'
import { allChapters, type Chapter, type Story } from '../../../../preload/contract/story.ts'
import { unitsOf } from '../../../simulation/hints/damage.ts'
import { until } from '../../../support/until.ts'
import { firstEvent } from '../../support/bridge-client.ts'
import { quietFor } from '../../transcripts/views/quiet-page.ts'
import { instantAt, type Instant } from './broken-things.ts'
import { drawnMap, type DrawnMap } from './drawn-map.ts'

/** A chapter, and what the map drew beside it. */
export interface Scene {
  /** The lesson's page, the command and the chapter's number. */
  readonly place: string
  readonly chapter: Chapter
  /** It stands under Also. */
  readonly isAside: boolean
  readonly map: DrawnMap
  /** The cluster when the chapter began, and when it and its last step ended. Read only if something is red. */
  readonly instants: readonly Instant[]
}

const limitMs = 240_000
/** The lab's time from one command to the next. */
const beatSeconds = 20
const quietMs = 50
const web = { kind: 'Service', namespace: 'default', name: 'web' } as const

/** The guide's solutions leave out the commands that only look, so its own buttons are taken. */
function commandsOf({ presentation }: Lesson, { text = '', solution = '' }: Partial<Step>): string[] {
  if (presentation !== 'guide') return unitsOf(solution).map((unit) => unit.text)
  return [...text.matchAll(/(?:```bash\n|`)([^`]+?)\n?`+\{\{exec\}\}/g)].map(([, command]) => command!)
}

const endOf = ({ steps }: Chapter): number => Math.max(...steps.map((step) => step.until))

/** Runs in the page. Returns whether the chapter is shown, and otherwise clicks what leads to it. */
function clickChapter({ index, pathLength }: { index: number; pathLength: number }): boolean {
  const isAside = index >= pathLength
  if (isAside) document.querySelector<HTMLElement>('[data-also][aria-expanded=false]')?.click()
  const list = document.querySelectorAll<HTMLElement>(`[aria-label=${isAside ? 'Also' : 'Chapters'}] [data-chapter]`)
  const target = list[isAside ? index - pathLength : index] ?? document.getElementById(`chapter-${index}`)
  const isShown = target?.matches('[aria-current=step], [aria-selected=true]') ?? false
  if (!isShown) target?.click()
  return isShown && document.querySelector('.map.explaining') !== null
}

export class LessonPlayer {
  readonly #page: Page
  readonly #bridge: Bridge
  readonly #lesson: Lesson
  #state: LessonState | null = null

  constructor(page: Page, bridge: Bridge, lesson: Lesson) {
    this.#page = page
    this.#bridge = bridge
    this.#lesson = lesson
  }

  /** Gives the scenes of each command's or fault's story, page by page. */
  async *stories(): AsyncGenerator<Scene[]> {
    const stop = this.#bridge.listen('lesson.state', null, (state) => (this.#state = state))
    try {
      await this.#bridge.call('lesson.open', { id: this.#lesson.id })
      const { pageIndex: first, pageCount } = await this.#ready()
      for (let pageIndex = first; pageIndex < pageCount; pageIndex++) {
        if (pageIndex > first) await this.#bridge.call('lesson.goTo', { pageIndex })
        const { page } = await this.#ready(pageIndex)
        const step = pagesOf(this.#lesson).find(({ title }) => title && title === page.title)
        if (!step) continue
        for (const command of await this.#take(step)) yield await this.#scenesOf(command, page.label)
        await this.#bridge.call('time.resume', null)
      }
    } finally {
      stop()
      await this.#bridge.call('lesson.close', null)
    }
  }

  async #ready(pageIndex?: number): Promise<LessonState> {
    const isReady = (state: LessonState | null): boolean =>
      state?.id === this.#lesson.id && state.phase === 'ready' && (pageIndex ?? state.pageIndex) === state.pageIndex
    await until(`${this.#lesson.id} is ready`, limitMs, () => isReady(this.#state))
    return this.#state!
  }

  #skip(seconds: number): Promise<null> {
    return this.#bridge.call('lesson.skipTime', { seconds })
  }

  /** Does what a page asks, until its check passes. Stops the clock, and returns the stories that began meanwhile. */
  async #take(step: Partial<Step>): Promise<CommandSummary[]> {
    const commands = commandsOf(this.#lesson, step)
    if (step.prediction) await this.#bridge.call('lesson.predict', { choice: step.prediction.answer })
    if (commands.length === 0) return []
    await this.#skip(5)
    const earlier = new Set((await firstEvent(this.#bridge, 'observe.commands', null)).map(({ id }) => id))
    // The solution has a stand-in for the click on Send traffic, whose requests would soon end.
    if (commands.includes('send_requests')) await this.#bridge.call('traffic.start', { target: web, rate: 3 })
    await this.#type(commands)
    if (step.verify)
      await until(
        () => `"${step.title}" passes: ${JSON.stringify(this.#state?.page.result)}`,
        limitMs,
        async () => {
          await this.#bridge.call('lesson.check', { live: false })
          if (this.#state?.page.result?.passed) return true
          await this.#skip(beatSeconds)
          return false
        },
      )
    await this.#bridge.call('time.pause', null)
    const all = await firstEvent(this.#bridge, 'observe.commands', null)
    return all.filter(({ id }) => !earlier.has(id)).reverse()
  }

  /** Types in a terminal that the window does not show, which spares it the drawing. */
  async #type(commands: readonly string[]): Promise<void> {
    const target = { kind: 'node', machine: '' } as const
    const { id } = await this.#bridge.call('terminal.open', { target, columns: 200, rows: 50 })
    let output = ''
    const stop = this.#bridge.listen('terminal.output', { id }, (event) => {
      if (event.type === 'data') output += event.data
    })
    const hasPrompt = (): boolean => /root@\S+# $/.test(stripVTControlCharacters(output))
    await until('a prompt', limitMs, hasPrompt)
    for (const command of commands) {
      output = ''
      await this.#bridge.call('terminal.write', { id, data: `${command.replaceAll('\n', '\r')}\r` })
      await until(`the echo of ${command}`, limitMs, () => output.includes('\n'))
      await until(
        () => `${command} ends:\n${output}`,
        limitMs,
        () => this.#skip(beatSeconds).then(hasPrompt),
      )
    }
    stop()
    await this.#bridge.call('terminal.close', { id })
  }

  async #scenesOf({ id, line, title }: CommandSummary, pageLabel: string): Promise<Scene[]> {
    const query = {
      subject: { type: 'command', id },
      deltas: true,
      everyStep: this.#state!.everyStep ?? false,
    } as const
    const story = await firstEvent(this.#bridge, 'observe.story', query)
    if (story.chapters.length === 0) return []
    await quietFor(this.#page, quietMs)
    await this.#page.evaluate((hash) => (location.hash = hash), `#/map/explain?follow=${encodeURIComponent(id)}`)
    await quietFor(this.#page, quietMs)
    await this.#goTo(story, 0, title)
    // Without the panel, as in the guide, nothing leads to the chapters under Also.
    const chapters = (await this.#page.locator('[data-chapter]').count()) > 0 ? allChapters(story) : story.chapters
    const scenes: Scene[] = []
    for (const [index, chapter] of chapters.entries()) {
      const place = `${pageLabel}, ${(line ?? title).split('\n')[0]}, chapter ${index + 1}`
      await this.#goTo(story, index, place)
      const map = await this.#settledMap(place)
      const times = map.red.length > 0 ? [chapter.time, chapter.until + 1, endOf(chapter) + 1] : []
      const instants = await Promise.all(times.map((at) => instantAt(this.#bridge, at)))
      scenes.push({ place, chapter, isAside: index >= story.chapters.length, map, instants })
    }
    return scenes
  }

  async #goTo(story: Story, index: number, place: string): Promise<void> {
    const target = { index, pathLength: story.chapters.length }
    await until(`the map shows ${place}`, 60_000, () => this.#page.evaluate(clickChapter, target))
  }

  async #settledMap(place: string): Promise<DrawnMap> {
    let map: DrawnMap | undefined
    await until(`the map settles at ${place}`, limitMs, async () => {
      const before = map
      await quietFor(this.#page, quietMs)
      map = await drawnMap(this.#page)
      return JSON.stringify(map) === JSON.stringify(before)
    })
    return map!
  }
}
