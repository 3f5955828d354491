import { expect, onTestFinished, test } from 'vitest'
import { standardSpec, withCloud } from '../../../main/cluster/spec/spec.ts'
import { callOutcome, mainCall } from '../../../renderer/dashboards/cloud/call-text.ts'
import { lastCommand, recordsOf, storyOf } from '../support/history.ts'
import { bootedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

test('a call that fails and is retried stays one action of its command, with its past', async () => {
  const lab = await bootedLab({ spec: withCloud(standardSpec('cloud', 1, 1)) })
  onTestFinished(() => lab.cluster.stop())
  const { kernel } = lab.cluster
  const failCalls = (errorRate: number) =>
    lab.cluster.fault({ type: 'cloudTrouble', trouble: { latencyMs: 0, errorRate, operations: ['PutLoadBalancer'] } })
  await kernel.runFor(20_000)
  failCalls(1)
  await runOnMachine(lab, 'kubectl create service loadbalancer shop --tcp=80', 'controlplane')
  const subject = lastCommand(lab)
  await kernel.runFor(20_000)
  const duringOutage = kernel.now()
  failCalls(0)
  await kernel.runFor(60_000)

  function told(title: string, at?: number): string {
    const step = storyOf(lab, subject, at).steps.find((each) => each.title === title)
    expect(step?.component).toBe('cloud')
    return callOutcome(mainCall(recordsOf(lab, 'cloud-call', { subject, at, step: step!.focus }).focus)!.facts)
  }
  expect(told('PutLoadBalancer failed', duringOutage)).toMatch(/^The call failed.*unavailable/)
  const { out: address } = await runOnMachine(lab, 'kubectl get service shop -o jsonpath={..ip}', 'controlplane')
  expect(told('Load balancer ensured')).toBe(
    `A retry succeeded. The load balancer has the external IP \`${address}\` and 1 target node.`,
  )
  expect(recordsOf(lab, 'cloud-call', { subject: { type: 'object', key: 'Service/default/shop' } }).total).toBe(1)
})
