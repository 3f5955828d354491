import { expect, test } from 'vitest'
import { errorsWhenSolved } from './solved-errors.ts'
import { lessonsToTest } from './test-each.ts'

/** The faults that a solved lesson really has, by their reasons in Problems. */
const leftBroken = {
  'exam/etcd-rollback': ['Readiness probe failed'],
  'exam/four-dead-services': ['No matching pods'],
  'exam/gateway-two-sites': ['No matching pods'],
  'exam/init-sequence': ['No matching pods'],
  'exam/job-failure-rules': ['Error'],
  'exam/log-evidence': ['Error'],
  'exam/misfiring-probes': ['No matching pods'],
  'exam/no-shell': ['CrashLoopBackOff', 'Error'],
  'exam/node-headroom': ['Evicted'],
  'exam/service-kinds': ['Readiness probe failed'],
  'exam/uneven-traffic': ['Readiness probe failed'],
  'incidents/node-down': ['NotReady'],
  'internals/10-raft': ['Unschedulable'],
  'questions/endpoints': ['Readiness probe failed'],
  'questions/liveness-or-readiness': ['Readiness probe failed'],
  'tasks/admission-policy': ['No matching pods'],
  'tasks/etcd-member': ['Unschedulable'],
  'tasks/ha-control-plane': ['NotReady'],
  'tasks/priority-class': ['Unschedulable'],
  'tour/06-kubelet': ['ImagePullBackOff'],
  'tour/build-2-api-server': ['Replicas missing'],
}

test.each(lessonsToTest(3))('%s has no false error once it is solved', async (id) => {
  const errors = await errorsWhenSolved(id)
  expect(errors.filter(({ reason }) => !leftBroken[id]?.includes(reason)).map(({ cause }) => cause)).toEqual([])
})
