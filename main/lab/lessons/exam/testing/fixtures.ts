import { lessonSpec } from '../../format/lesson.ts'
import type { ExamPlan, PlannedTask } from '../plan.ts'

const verify = `. /opt/orrery/lesson.sh
check 'SECRET: the ConfigMap exists' kubectl get configmap answer
check 'SECRET: the file exists' test -f /opt/answer
guard 'SECRET: the Secret is kept' kubectl get secret keep
`

/** A small exam of single-node clusters. Everything that must stay hidden says SECRET. */
export function fixturePlan(tasks: readonly Partial<PlannedTask>[], minutes: number = 30): ExamPlan {
  return {
    title: 'Fixture exam',
    curriculum: 'cka',
    length: 'short',
    seed: 1,
    minutes,
    tasks: tasks.map((task, index) => ({
      id: `exam/SECRET-${index + 1}`,
      parameters: {},
      title: 'SECRET title',
      domain: 'Storage',
      topics: ['cka/storage-classes'],
      weight: 100 / tasks.length,
      host: 'controlplane',
      spec: lessonSpec(0, { nodes: 0 }),
      assets: [],
      question: `Question ${index + 1}`,
      background: 'kubectl create secret generic keep # SECRET',
      verify,
      solution: '# SECRET solution',
      debrief: 'SECRET debrief',
      ...task,
    })),
  }
}
