/** Holds the orders and counts in a story's sentences against the API's history. */
import type { Chapter, Story } from '../../../preload/contract/story.ts'
import { allChapters } from '../support/history.ts'
import type { ApiHistory, ApiObject, Version } from './api-history.ts'
import type { Check } from './wait-claims.ts'

/** A write is stored a moment before or after the time of its step. */
const slackMs = 500

const isReady = (pod: ApiObject | undefined): boolean =>
  pod?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false

const isRunning = (pod: ApiObject | undefined): boolean => pod?.status?.phase === 'Running'

/** The version that each verb stands for. */
const happenings = {
  create: ({ previous }) => !previous,
  delete: ({ object, previous }) =>
    !object || (!previous?.metadata.deletionTimestamp && !!object.metadata.deletionTimestamp),
  bind: ({ object, previous }) => !!object?.spec.nodeName && !previous?.spec.nodeName,
  run: ({ object, previous }) => isRunning(object) && !isRunning(previous),
  start: ({ object, previous }) => isReady(object) && !isReady(previous),
  stop: ({ object }) => !object,
  complete: ({ object, previous }) => object?.status?.phase === 'Succeeded' && previous?.status?.phase !== 'Succeeded',
} satisfies Record<string, (version: Version) => boolean>

export type Happening = keyof typeof happenings

/** Finds the chapter's pods to which it happened during the chapter's steps or after `since`, and when it first did. */
export function podsThat(
  verb: Happening,
  { steps }: Chapter,
  api: ApiHistory,
  since = Infinity,
): { pod: string; time: number }[] {
  const from = Math.min(
    since,
    ...steps.map(({ time, until }) => Math.min(time, until)),
    ...steps.map(({ focus }) => focus.time),
  )
  const pods = new Set(steps.flatMap(({ about }) => about).filter((key) => key.startsWith('Pod/')))
  const until = Math.max(...steps.map((step) => step.until))
  const isOwn = (version: Version): boolean =>
    version.time >= from - slackMs && version.time <= until + slackMs && happenings[verb](version)
  return [...pods].flatMap((pod) => {
    const version = api.of(pod).find(isOwn)
    return version ? { pod, time: version.time } : []
  })
}

const timesOf = (chapter: Chapter, verb: string, api: ApiHistory, except: readonly string[] = []): number[] =>
  podsThat(verb as Happening, chapter, api).flatMap(({ pod, time }) => (except.includes(pod) ? [] : time))

export function judgeCounts(story: Story, api: ApiHistory, check: Check): void {
  for (const chapter of allChapters(story)) {
    for (const [claim, count, verb] of chapter.sentence.matchAll(/(one|\d+) more pods? (start|stop|complete)/g)) {
      // A pod whose stop an earlier chapter has told may leave the API only now. One that restarts is not one more.
      const earlier = allChapters(story)
        .slice(0, allChapters(story).indexOf(chapter))
        .flatMap(({ steps }) => steps)
      const told = earlier.flatMap(({ type, variant, about }) =>
        (verb === 'stop' && type === 'deleted') || (verb === 'start' && variant === 'Ready') ? about : [],
      )
      const { length } = timesOf(chapter, verb!, api, told)
      check(claim, length === (Number(count) || 1), `${length} did`)
    }
    for (const [claim, verb, count] of chapter.sentence.matchAll(/\b(create|delete)s (\d+) Pods/g)) {
      const { length } = timesOf(chapter, verb!, api)
      check(claim, length >= Number(count), `it was ${length}`)
    }
  }
}

export function judgeSequences(story: Story, api: ApiHistory, check: Check): void {
  for (const chapter of allChapters(story)) {
    const { sentence, steps } = chapter
    // What follows a wait comes after all of it.
    const waits = /(?:waits|for(?=[^.]*waits that long)) (\d+) s[^.]*\. Then it [^.]*?(create|delete)s /g
    for (const [claim, seconds, verb] of sentence.matchAll(waits)) {
      const began = steps.find(({ type }) => type === 'decided')!.time
      const afterMs = Math.min(...timesOf(chapter, verb!, api)) - began
      check(claim, afterMs > Number(seconds) * 1_000 - slackMs, `it did so after ${Math.round(afterMs)} ms`)
    }
    const scalings = /scales [^.]*? from (\d+) to (\d+)\. [^.]*?scales [^.]*? from (\d+) to (\d+)/g
    for (const [claim, ...counts] of sentence.matchAll(scalings)) {
      const versions = steps
        .filter(({ type }) => type === 'scaled')
        .flatMap(({ about }) => about.flatMap((key) => api.of(key)))
      const [first, second] = [0, 2].map((at) =>
        versions.find(
          ({ time, previous, object }) =>
            time >= chapter.time - slackMs &&
            previous?.spec.replicas === Number(counts[at]) &&
            object?.spec.replicas === Number(counts[at + 1]),
        ),
      )
      check(claim, !!first && !!second && first.time <= second.time, 'the API has them otherwise')
    }
    const [start, pull] = ['StartContainer', 'PullImage'].map((method) =>
      steps.findIndex(({ variant }) => variant === method),
    )
    const isSingle = (key: string): boolean => {
      const { spec } = api.of(key).find(({ object }) => object)?.object ?? {}
      return spec?.containers.length === 1 && !spec.initContainers && !spec.ephemeralContainers
    }
    if (
      start >= 0 &&
      pull >= 0 &&
      !steps[pull]!.failed &&
      steps[pull]!.about.some((key) => steps[start]!.about.includes(key) && isSingle(key))
    )
      check(chapter.title, pull < start, 'a container starts after its image is pulled')
  }
}
