import type { LessonSummary } from '../../../../preload/contract/lesson-summary.ts'
import { lessonsOn, partOf, planPath, requiredLessonsOn } from '../../../../preload/contract/study.ts'
import type { CandidatePlan, Curriculum, LearnPart } from '../../../../preload/contract/study.ts'
import type { SavedLesson, StudyPath, StudyPlan } from '../../../../preload/contract/study.ts'
import type { HostName } from '../../../../preload/contract/hosts.ts'
import { dayOf, dayOfDate, daysBetween } from './calendar.ts'
import { standingIn, type Standing, type Syllabus } from './competencies.ts'
import { listCourses } from './course.ts'
import { examEvidence, lessonEvidence, type CardStanding, type ExamEvidence } from './evidence.ts'
import { scoresHigh } from './level.ts'
import { nextStep } from './next.ts'
import { nextMock, paceOf } from './pace.ts'
import type { Progress } from './progress-file.ts'
import { builtInPaths } from './study-paths.ts'
import { todayOf } from './today.ts'
import { markedFor } from './summaries.ts'

/** All that the learner has done. */
export interface History {
  readonly progress: Progress
  /** Latest first, like `saved`. */
  readonly exams?: readonly ExamEvidence[]
  readonly cards?: readonly CardStanding[]
  readonly dueQuestions?: number
  readonly saved?: readonly SavedLesson[]
  /** The lesson that is open. */
  readonly openId?: string
  readonly host?: HostName
}

export function allPaths(
  lessons: readonly LessonSummary[],
  progress: Progress,
  host: HostName = 'desktop',
): StudyPath[] {
  const courses = listCourses(progress).map((course) => ({
    ...course,
    sections: course.sections.map((section) => ({
      ...section,
      lessons: section.lessons.map((each) => markedFor(host, each)),
    })),
  }))
  return [...builtInPaths(lessons), ...courses]
}

/** The paths, how far the learner is in each curriculum, and what to do next. */
export function studyPlan(
  lessons: readonly LessonSummary[],
  history: History,
  now: number,
): Omit<StudyPlan, 'saved' | 'warnings'> {
  const { progress, exams = [], cards = [], dueQuestions = 0, saved = [], openId = '' } = history
  const paths = allPaths(lessons, progress, history.host)
  const inProgress = new Set([...saved.map(({ id }) => id), openId])
  const evidence = [...lessonEvidence(progress, lessons, inProgress), ...examEvidence(exams, lessons)]
  const results = { evidence, cards, hasTakenExam: exams.length > 0 }
  const standings = {
    cka: standingIn('cka', syllabusOf('cka', paths), results, now),
    ckad: standingIn('ckad', syllabusOf('ckad', paths), results, now),
  }
  // Taking a mock exam chooses its curriculum too.
  const [choice] = [
    ...(progress.goal ? [{ curriculum: progress.goal.curriculum, at: progress.goal.chosenAt }] : []),
    ...exams.map(({ curriculum, finishedAt }) => ({ curriculum, at: finishedAt })),
  ].sort((a, b) => b.at - a.at)
  const candidate = choice && candidatePlan(choice.curriculum, standings[choice.curriculum], paths, history, now)
  const part = lastPart(paths, progress, choice?.at)
  return {
    paths,
    currentPath: progress.path,
    part,
    next: nextStep({
      paths,
      part,
      saved,
      dueQuestions,
      currentPath: progress.path,
      dueCards: cards.filter(({ isDue }) => isDue).length,
      candidate: candidate && { standing: standings[candidate.curriculum], today: candidate.today },
    }),
    candidate,
    progress: { cka: standings.cka.domains, ckad: standings.ckad.domains },
  }
}

/** Foundations, and then the exam's own path. */
function lessonsFor(curriculum: Curriculum, paths: readonly StudyPath[]): Set<LessonSummary> {
  return new Set(paths.filter(({ exam }, index) => index === 0 || exam === curriculum).flatMap(requiredLessonsOn))
}

function syllabusOf(curriculum: Curriculum, paths: readonly StudyPath[]): Syllabus {
  const others = paths.filter(({ isCourse }) => !isCourse).flatMap(requiredLessonsOn)
  const onExamPaths = new Set(paths.filter(({ exam }) => exam).flatMap(lessonsOn))
  const basics = lessonsOn(paths[0]!).filter((lesson) => !onExamPaths.has(lesson))
  const own = lessonsFor(curriculum, paths)
  return {
    lessons: [...new Set([...own, ...others])],
    elsewhere: new Set(others.filter((lesson) => !own.has(lesson)).map(({ id }) => id)),
    basics: new Set(basics.map(({ id }) => id)),
  }
}

function candidatePlan(
  curriculum: Curriculum,
  standing: Standing,
  paths: readonly StudyPath[],
  history: History,
  now: number,
): CandidatePlan {
  const date = history.progress.goal?.dates[curriculum]
  const days = date === undefined ? -1 : dayOfDate(date)! - dayOf(now)
  const daysLeft = days < 0 ? undefined : days
  const left = [...lessonsFor(curriculum, paths)].filter((lesson) => !standing.isKnown(lesson))
  const last = history.exams?.find((exam) => exam.curriculum === curriculum)
  const levels = standing.domains.map(({ level }) => level)
  const isReady =
    levels.every((level) => level && level !== 'beginner') &&
    standing.domains.filter(scoresHigh).length * 2 > levels.length
  const plan = {
    curriculum,
    date,
    pace: daysLeft === undefined ? undefined : paceOf(daysLeft, minutesOf(left), minutesToday(standing, history, now)),
    nextMock: nextMock(isReady, last && daysBetween(last.finishedAt, now), daysLeft),
  }
  return { ...plan, today: todayOf(plan, standing, last !== undefined) }
}

function minutesOf(lessons: readonly LessonSummary[]): number {
  return lessons.reduce((sum, { minutes = 0 }) => sum + minutes, 0)
}

/** A completed lesson counts with the time that it states, and a card with a minute. */
function minutesToday({ byId }: Standing, { progress, exams = [], cards = [] }: History, now: number): number {
  const isToday = (time: number | undefined): boolean => time !== undefined && daysBetween(time, now) === 0
  const lessons = [...byId.values()].filter(({ id }) =>
    progress.lessons[id]?.attempts.some(({ completed, updatedAt }) => completed && isToday(updatedAt)),
  )
  const examSeconds = exams.reduce((sum, { finishedAt, seconds }) => sum + (isToday(finishedAt) ? seconds : 0), 0)
  return minutesOf(lessons) + Math.round(examSeconds / 60) + cards.filter(({ at }) => isToday(at)).length
}

function lastPart(paths: readonly StudyPath[], progress: Progress, examChosenAt: number | undefined): LearnPart {
  const path = paths.find(({ id }) => id === progress.path)
  const isLater = ({ updatedAt }: { updatedAt: number }): boolean => updatedAt > (examChosenAt ?? 0)
  const hasStudiedSince = Object.values(progress.lessons).some(({ attempts }) => attempts.some(isLater))
  if (examChosenAt !== undefined && !(path && hasStudiedSince)) return planPath
  return path ? partOf(path) : 'understand'
}
