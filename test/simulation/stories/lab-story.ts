import { objectText } from '../../../main/explain/observer/history/causes.ts'
import type { CommandSummary, Subject } from '../../../preload/contract/history.ts'
import type { Chapter, StoryStep } from '../../../preload/contract/story.ts'
import { storyOf } from '../support/history.ts'
import type { SimulatedLab } from '../support/simulated-lab.ts'

const isUsers = ({ origin }: CommandSummary): boolean => origin !== 'cluster'

export type LabStory = ReturnType<typeof storyOf> & { readonly subject: Subject }

/** The newest story of the user's, or the newest that `matches`. */
export function newestStory(lab: SimulatedLab, matches: (command: CommandSummary) => boolean = isUsers): LabStory {
  const all = lab.cluster.observer.history.commands.list()
  const command = all.find(matches)
  if (!command) throw new Error(`No story matches: ${all.map((each) => each.title).join(', ')}`)
  const subject = { type: 'command', id: command.id } as const
  return { ...storyOf(lab, subject), subject }
}

/** For a story that the cluster began, by its workload's kind and name. */
export const begunBy =
  (object: string) =>
  ({ origin, happenings = [] }: CommandSummary): boolean =>
    origin === 'cluster' && happenings.some(({ workload }) => objectText(workload) === object)

/** A chapter that begins with a request or a pod's admission stands for what came of it. */
function resultOf(step: StoryStep | Chapter): StoryStep {
  if (!('steps' in step)) return step
  const { type, steps } = step
  if (type === 'requested') return steps.find((each) => each.type !== 'command' && each.type !== type) ?? step
  return (type === 'admitted' && steps.find(({ variant }) => variant === 'StartContainer')) || step
}

/** The kind of a step's object, its type and its variant, such as `Pod phase Ready`. Or else `repetition`. */
export function codeOf(step: StoryStep): string {
  if (/^r\d+$/.test(step.key)) return 'repetition'
  const { about, type, variant } = resultOf(step)
  return [about[0]?.split('/')[0], type, variant].filter(Boolean).join(' ')
}

/** One line for each step, for `inOrder`. */
export const codesOf = (steps: readonly StoryStep[]): string => steps.map(codeOf).join('\n')

export const applying = (...items: object[]): string =>
  `echo '${JSON.stringify({ apiVersion: 'v1', kind: 'List', items })}' | kubectl apply -f -`

/** Three replicas with a readiness probe, behind a Service. */
export const probedWeb = applying(
  {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: {
      replicas: 3,
      selector: { matchLabels: { app: 'web' } },
      template: {
        metadata: { labels: { app: 'web' } },
        spec: {
          containers: [
            {
              name: 'nginx',
              image: 'nginx',
              resources: { requests: { cpu: '100m' } },
              readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 3 },
            },
          ],
        },
      },
    },
  },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web' },
    spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
  },
)

/** Matches a list that has these items in this order, among others. */
export const inOrder = (...patterns: string[]): RegExp =>
  new RegExp(patterns.map((each) => `^${each}$`).join('[^]*'), 'm')
