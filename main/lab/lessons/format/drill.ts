import { builtInIds, builtInLesson } from './catalogue.ts'
import { pagePicture, type Lesson } from './lesson.ts'
import { seeded, vary } from './variation.ts'

/** Neither curriculum names their subjects. */
const beyondExams = ['repairs/gpu-rollout']

/** Drills practise for the CKA and CKAD, so repairs with only CKS topics stay out. */
export function builtInRepairs(): Lesson[] {
  return builtInIds()
    .filter((id) => id.startsWith('repairs/') && !beyondExams.includes(id))
    .map(builtInLesson)
    .filter(({ topics }) => topics.some((topic) => !topic.startsWith('cks/')))
}

/** The repairs of release 0.3.0, whose saved drills name only their seed. */
export function repairsOfRelease030(): Lesson[] {
  return `api-server controller-manager coredns cpu-requests crash-loop expired-certificate helm-upgrade image-tag ingress
    init-container kubelet-config memory-limit network-policy node-maintenance quota read-only-root readiness-probe
    released-volume role-binding role-rules scheduler secret-key service-selector slow-start storage-class target-port`
    .split(/\s+/)
    .map((name) => builtInLesson(`repairs/${name}`))
}

function breaksCluster({ topics }: Lesson): boolean {
  return topics.includes('cka/debug-nodes') || topics.includes('cka/debug-components')
}

/** A repair's debrief, with the step's number in each heading. */
function debrief({ finish }: Lesson, index: number): string {
  return (finish?.text ?? '').trim().replace(/^## /gm, `## Step ${index + 1}: `)
}

/** Two different faults in one cluster, without the titles that would identify them. */
export function drill(seed: number, repairs: readonly Lesson[] = builtInRepairs()): Lesson {
  const random = seeded(seed)
  const second = random.pick(repairs)
  // The second setup needs a working cluster, even if the first fault was skipped.
  const first = random.pick(repairs.filter((repair) => repair !== second && !breaksCluster(repair)))
  const faults = vary([first, second], random)
  const pictures = faults.map(({ finish }) => pagePicture(finish))
  return {
    id: `drills/${seed}`,
    title: `Drill ${seed}`,
    description: `${first.id}, ${second.id}`,
    kind: 'repair',
    topics: faults.flatMap(({ topics }) => topics),
    mayChange: faults.flatMap(({ mayChange = [] }) => mayChange),
    spec: faults[0]!.spec,
    assets: faults.flatMap(({ assets }) => assets),
    // The repairs' own tests cover the other answers.
    steps: faults.flatMap(({ steps }) => steps.map((step) => ({ ...step, wrong: undefined, alternative: undefined }))),
    finish: { ...pictures[0], pictures, text: faults.map(debrief).join('\n\n') },
  }
}
