import { CardCluster, cardsSpec } from '../../../main/lab/lessons/cards/card-cluster.ts'
import { builtInCards } from '../../../main/lab/lessons/cards/catalogue.ts'
import { builtInIds, builtInLesson, examTaskIds } from '../../../main/lab/lessons/format/catalogue.ts'
import { lessonSpec } from '../../../main/lab/lessons/format/lesson.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'
import { testedVariants } from '../../../main/lab/lessons/tester/tested-variants.ts'
import { ComparedCluster, type Observation, type Tool } from './compared-cluster.ts'
import type { Routines } from './routine.ts'

/** Work that needs one cluster for each tool. It gives an observation for each step or card. */
export interface Subject {
  readonly name: string
  observe(tool: Tool): Promise<Record<string, Observation>>
}

const usesTools = (script = ''): boolean => /\b(kubectl|helm) /.test(script.replace(/^\s*#.*/gm, ''))

export function routineSubjects(routines: Routines): Subject[] {
  return Object.entries(routines).map(([name, { setup = '', lines }]) => ({
    name,
    observe: (tool) =>
      ComparedCluster.use(lessonSpec(2), tool, async (cluster) => {
        const script = `set -e
            kubectl -n kube-system wait --for=condition=Available deployments --all --timeout=90s
            ${setup}
            sleep 5`
        const { exitCode, output } = await new LessonRunner(cluster.run).script(script)
        if (exitCode !== 0) throw new Error(`the setup failed: ${output}`)
        return { [name]: await cluster.observeTerminal(lines) }
      }),
  }))
}

/** The cards of a group share a cluster, as in a round. */
export function cardSubjects(): Subject[] {
  const all = builtInCards().filter(({ answer }) => usesTools(answer))
  return [...new Set(all.map(({ group }) => group))].map((group) => ({
    name: `cards/${group}`,
    observe: (tool) =>
      ComparedCluster.use(cardsSpec(), tool, async (cluster) => {
        const cards = new CardCluster(cluster.run)
        await cards.install()
        const observations: Record<string, Observation> = {}
        for (const card of all.filter((one) => one.group === group)) {
          const { answer, keys } = await cards.show({ card, seed: 1 })
          observations[`cards/${card.id}`] = await cluster.observeTerminal([
            [answer, ...(keys?.split(/(?<=\r)/) ?? [])],
          ])
        }
        return observations
      }),
  }))
}

/** Each lesson's and exam task's solutions, in its first variant. Grading and traffic are left out, to save time. */
export function lessonSubjects(): Subject[] {
  return [...builtInIds(), ...examTaskIds()].flatMap((id) => {
    const lesson = testedVariants(builtInLesson(id)).full[0]!
    const steps = lesson.steps.slice(0, lesson.steps.findLastIndex(({ solution }) => usesTools(solution)) + 1)
    const observe = (tool: Tool): Promise<Record<string, Observation>> =>
      ComparedCluster.use(lesson.spec, tool, async (cluster) => {
        const runner = new LessonRunner(cluster.run)
        await runner.install({ ...lesson, mayChange: undefined })
        const observations: Record<string, Observation> = {}
        for (const [index, page] of [lesson.intro, ...steps].entries()) {
          if (index > 1) await cluster.settle()
          const { error } = await runner.setUp(page && { ...page, traffic: undefined, load: undefined })
          if (error) throw new Error(`step ${index}: ${error}`)
          const solution = page?.solution
          if (solution) observations[`${id} step ${index}`] = await cluster.observeScript(() => runner.script(solution))
        }
        return observations
      })
    return steps.length > 0 ? [{ name: id, observe }] : []
  })
}
