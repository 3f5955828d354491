import { withChoice, type PlannedTask } from '../../../main/lab/lessons/exam/plan.ts'
import { ExamStore } from '../../../main/lab/lessons/exam/store.ts'
import { fixturePlan } from '../../../main/lab/lessons/exam/testing/fixtures.ts'
import { builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'

/** A built-in task whose setup already gives a wrong answer. */
function answered(id: string, spoil: (solution: string) => string): Partial<PlannedTask> {
  const { title, spec, assets, steps, finish } = withChoice(builtInLesson(id), {})
  const { text, background, solution, verify } = steps[0]!
  return {
    ...{ id, title, spec, verify, solution, question: text, debrief: finish!.text },
    assets: assets.map(({ content, ...asset }) => ({ ...asset, base64: Buffer.from(content).toString('base64') })),
    background: `${background}\n${spoil(solution!)}`,
  }
}

/** Stores an unfinished exam. Its first task loses a point to a request, and its second to a container. */
export function storeSpoiledExam(home: string): void {
  const wrongPort = `$k patch service web --type=merge -p '{"spec": {"ports": [{"port": 80, "targetPort": 8099}]}}'`
  new ExamStore(home).create(
    fixturePlan([
      answered('exam/broken-ingress', (solution) => `${solution}\n${wrongPort}`),
      answered('exam/lock-down', (solution) => solution.replace('mountPath: /tmp', 'mountPath: /var/tmp')),
    ]),
  )
}
