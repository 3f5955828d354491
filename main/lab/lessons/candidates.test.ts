import { describe, expect, test } from 'vitest'
import { placementCardCount } from '../../../preload/contract/cards.ts'
import { lessonsOn, type Curriculum, type Recommendation } from '../../../preload/contract/study.ts'
import { Random } from '../../kernel/random.ts'
import { builtInCards } from './cards/catalogue.ts'
import { standingsOf } from './cards/overview.ts'
import { placementCards } from './cards/placement.ts'
import { emptyCardProgress } from './cards/progress-file.ts'
import { chooseCards, reviewed } from './cards/schedule.ts'
import { domains, mainTopic } from './curriculum/curriculum.ts'
import { topicsOf, type ExamEvidence } from './progress/evidence.ts'
import { emptyProgress } from './progress/progress-file.ts'
import { builtInPaths } from './progress/study-paths.ts'
import { studyPlan } from './progress/study-plan.ts'
import { listLessons } from './progress/summaries.ts'
import { attemptWith } from './testing/fixtures.ts'

const cards = builtInCards()
const lessons = listLessons(emptyProgress(), (message) => expect.fail(message))
const paths = builtInPaths(lessons)
const seeds = Array.from({ length: Number(process.env.CANDIDATE_SEEDS ?? 4) }, (_, index) => index + 1)
const dayMs = 86_400_000
const start = new Date(2027, 0, 4, 12).getTime()
const onExamPaths = new Set(paths.filter(({ exam }) => exam).flatMap(lessonsOn))
const basics = lessonsOn(paths[0]!).filter((lesson) => !onExamPaths.has(lesson))
const lessonOf = ({ activity }: Recommendation) => lessons.find(({ id }) => 'id' in activity && id === activity.id)
const isBasic = (next: Recommendation): boolean => basics.includes(lessonOf(next)!)
const domainOf = (topic = ''): string | undefined => domains.find(({ topics }) => topic in topics)?.title
const titlesOf = (curriculum: Curriculum): string[] =>
  domains.filter(({ exam }) => exam === curriculum).map(({ title }) => title)

/** The ground truth is the domains in which a candidate is weak. They answer at random, by their skill. */
function candidate(curriculum: Curriculum, weakDomains: readonly string[], seed: number, daysLeft?: number) {
  const random = new Random(seed)
  const dates =
    daysLeft === undefined ? {} : { [curriculum]: new Date(Date.UTC(2027, 0, 4 + daysLeft)).toISOString().slice(0, 10) }
  const progress = { ...emptyProgress(), goal: { curriculum, chosenAt: start, dates } }
  const cardProgress = emptyCardProgress()
  const exams: ExamEvidence[] = []
  let now = start
  const succeeds = (topics: readonly string[]): boolean =>
    random.below(100) < (weakDomains.includes(domainOf(mainTopic(topics, curriculum)) ?? '') ? 10 : 92)
  const answer = (some: typeof cards): void => {
    for (const { id, topics, minutes } of some) {
      const outcome = { passed: succeeds(topics), seconds: 30, minutes, failedCommands: 0 }
      cardProgress.cards[id] = reviewed(cardProgress.cards[id], outcome, ++now)
    }
  }
  const plan = () => {
    const own = lessons.map((lesson) => ({ ...lesson, completed: lesson.id in progress.lessons }))
    return studyPlan(own, { progress, exams, cards: standingsOf(cards, cardProgress, now) }, now)
  }
  const sitExam = (own: Curriculum, isOpened = (_: number) => true): void => {
    const tasks = domains
      .filter(({ exam }) => exam === own)
      .map(({ title, topics }, index) => {
        const topic = [random.pick(Object.keys(topics))]
        const points = [1, 2, 3, 4].filter(() => isOpened(index) && succeeds(topic)).length
        return { title, topics: topic, percent: points * 25, opened: isOpened(index) }
      })
    exams.unshift({ curriculum: own, finishedAt: ++now, seconds: 1_800, tasks })
  }
  function take({ activity }: Recommendation): void {
    if (activity.kind === 'exam') sitExam(curriculum)
    if (activity.kind === 'lesson') {
      const attempts = [attemptWith({ updatedAt: ++now })]
      progress.lessons[activity.id] = { passedSteps: 1, completed: true, attemptCount: 1, attempts }
    }
    if (activity.kind !== 'cards') return
    const { round } = activity
    if (round.kind === 'placement') answer(placementCards(cards, cardProgress.cards, round, random))
    else answer(chooseCards(cards, cardProgress.cards, round, random, now).slice(0, 8))
  }
  const placed = () => (take(plan().candidate!.today[0]!), plan())
  return { plan, placed, take, answer, sitExam, waitDays: (days: number) => (now += days * dayMs) }
}

const shareOf = (verdicts: readonly boolean[]): number => verdicts.filter(Boolean).length / verdicts.length

describe.each(['cka', 'ckad'] as const)('%s', (curriculum) => {
  const all = titlesOf(curriculum)

  test('the placement test takes 10 to 15 minutes, and asks every domain from easy to hard', () => {
    for (const seed of seeds) {
      const asked = placementCards(cards, {}, { only: curriculum }, new Random(seed))
      expect(asked.map(({ topics }) => domainOf(mainTopic(topics, curriculum)))).toEqual(
        all.flatMap((title) => Array<string>(placementCardCount).fill(title)),
      )
      expect(asked.filter(({ level }, index) => index % placementCardCount > 0 && level === 1)).toEqual([])
      const minutes = asked.reduce((sum, card) => sum + card.minutes, 0)
      expect(minutes).toBeGreaterThanOrEqual(10)
      expect(minutes).toBeLessThanOrEqual(15)
    }
  })

  test('an interrupted placement test goes on with the domains that are left', () => {
    const one = candidate(curriculum, [], 1)
    expect(one.plan().candidate!.today.map(({ title }) => title)).toEqual(['Placement test'])
    one.answer(placementCards(cards, {}, { only: curriculum }, new Random(1)).slice(0, 7))
    expect(one.plan().candidate!.today[0]!.activity).toMatchObject({ round: { domains: all.slice(2) } })
  })

  test('strong, weak and uneven candidates each get the plan that fits', () => {
    const verdicts = seeds.map((seed) => {
      const weakDomain = all[seed % all.length]!
      const [strong, weak, uneven] = [[], all, [weakDomain]].map(
        (weakDomains) => candidate(curriculum, weakDomains, seed, 30).placed().candidate!,
      )
      expect([strong, weak, uneven].map((plan) => plan!.today.length)).toEqual([3, 3, 3])
      expect([...strong!.today, ...uneven!.today].filter(isBasic)).toEqual([])
      expect(weak!.pace!.minutesPerDay).toBeGreaterThan(strong!.pace!.minutesPerDay)
      return {
        strong: strong!.today.some(({ activity }) => activity.kind === 'exam'),
        weak: isBasic(weak!.today[0]!) && weak!.nextMock?.inDays === 16,
        uneven: domainOf(uneven!.today[0]!.topic) === weakDomain && uneven!.nextMock?.inDays === 16,
      }
    })
    // Three cards can misjudge a domain.
    for (const kind of ['strong', 'weak', 'uneven'] as const)
      expect(shareOf(verdicts.map((each) => each[kind])), kind).toBeGreaterThanOrEqual(0.75)
  })

  test('an exam sets the curriculum and the level, and nothing then recommends the basics', () => {
    const other = curriculum === 'cka' ? 'ckad' : 'cka'
    for (const seed of seeds) {
      const weakDomain = all[seed % all.length]!
      const uneven = candidate(curriculum, [weakDomain], seed)
      uneven.sitExam(curriculum)
      expect(domainOf(uneven.plan().candidate!.today[0]!.topic)).toBe(weakDomain)

      const failed = candidate(other, titlesOf(other), seed)
      failed.sitExam(curriculum, (index) => index < seed % 6)
      const { part, next, candidate: plan } = failed.plan()
      expect([part, plan!.curriculum, plan!.today.length]).toEqual(['plan', curriculum, 3])
      expect(plan!.today.filter(isBasic)).toEqual([])
      expect(next).toEqual(plan!.today[0])
    }
  })
})

test('a nearer date asks for more each day, and for a mock exam sooner', () => {
  const plans = [undefined, 50, 20, 5, 0].map((days) => candidate('cka', titlesOf('cka'), 1, days).placed().candidate!)
  const [undated, far, near, close] = plans.map(({ pace }) => pace?.minutesPerDay)
  expect(undated).toBeUndefined()
  expect(far).toBeLessThan(near!)
  expect(near).toBeLessThan(close!)
  expect(plans.map(({ nextMock }) => nextMock?.inDays)).toEqual([undefined, 36, 6, 0, undefined])
  expect(plans[3]).toMatchObject({ pace: { isShort: true }, today: { length: 4, 3: { activity: { kind: 'exam' } } } })

  const late = candidate('cka', [], 1, 2)
  late.waitDays(3)
  expect(late.plan().candidate).toMatchObject({ date: '2027-01-06', pace: undefined })
})

test('following the plan covers the weak domain, reaches the others, and spaces the mock exams', () => {
  const weakDomains = ['Storage']
  const one = candidate('cka', weakDomains, 1, 12)
  const taken: (Recommendation & { day: number })[] = []
  one.placed()
  for (let day = 0; day <= 12; day++, one.waitDays(1)) {
    const { today } = one.plan().candidate!
    taken.push(...today.map((next) => ({ ...next, day })))
    today.forEach(one.take)
    // Two days of lessons close the gap.
    if (day === 1) weakDomains.pop()
  }
  const topics = taken.flatMap((next) => lessonOf(next) ?? []).flatMap(topicsOf)
  expect(new Set(topics.filter((topic) => domainOf(topic) === 'Storage')).size).toBe(3)
  expect(titlesOf('cka').filter((title) => !taken.some(({ topic }) => domainOf(topic) === title))).toEqual([])
  expect(taken.filter(({ activity }) => activity.kind === 'exam').map(({ day }) => day)).toEqual([0, 4, 7, 9, 11])
})
