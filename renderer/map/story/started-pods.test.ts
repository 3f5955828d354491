import { expect, test } from 'vitest'
import type { Pod } from '../../../main/api/generated/types.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import type { StoryStep } from '../../../preload/contract/story.ts'
import { withStartedContainers } from './started-pods.ts'

const pod = {
  kind: 'Pod',
  metadata: { namespace: 'default', name: 'web' },
  status: { containerStatuses: [{ name: 'nginx', ready: false, state: { terminated: { exitCode: 0 } } }] },
} as unknown as ApiObject
const step = (type: string, variant: string) => ({ type, variant, about: ['Pod/default/web'] }) as unknown as StoryStep
const exit = step('exited', 'Completed')
const start = step('called', 'StartContainer')
const ready = step('phase', 'Ready')

test.each([
  { when: 'before its start', steps: [exit, start, ready], told: 1, state: 'terminated' },
  { when: 'between its start and its report', steps: [exit, start, ready], told: 2, state: 'running' },
  { when: 'in a crash loop', steps: [exit, start, exit], told: 2, state: 'terminated' },
])('$when, a container is drawn as $state', ({ steps, told, state }) => {
  const [drawn] = withStartedContainers([pod], steps, told) as Pod[]
  expect(drawn!.status!.containerStatuses).toMatchObject([{ ready: false, state: { [state]: {} } }])
})
