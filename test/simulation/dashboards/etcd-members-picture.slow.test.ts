import { expect, onTestFinished, test } from 'vitest'
import { haSpec } from '../../../main/cluster/spec/spec.ts'
import { storedText } from '../../../renderer/dashboards/etcd/members-news.ts'
import { writeSentence } from '../../../renderer/dashboards/etcd/write-text.ts'
import { lastCommand, recordsOf, storyOf } from '../support/history.ts'
import { bootedLab } from '../support/simulated-lab.ts'
import { shownWrite } from '../support/story-records.ts'
import { runOnMachine } from '../support/test-terminal.ts'

test('three members give one record for a write, which names those that applied it', async () => {
  const lab = await bootedLab({ spec: haSpec('ha', 1) })
  onTestFinished(() => lab.cluster.stop())
  async function written(name: string) {
    await runOnMachine(lab, `kubectl create configmap ${name}`, 'controlplane')
    await lab.cluster.kernel.runFor(2_000)
    const subject = lastCommand(lab)
    const step = storyOf(lab, subject).steps.find(({ component }) => component === 'etcd')
    expect(step?.title).toBe('Change committed')
    expect(recordsOf(lab, 'etcd-write', { subject }).total).toBe(1)
    const { facts } = shownWrite(lab, { subject, step })!
    expect(writeSentence(facts)).toContain(`created the key \`configmaps/default/${name}\`,`)
    expect(storedText(facts)).toMatch(/^[23] of 3 members/)
    expect(facts.members.filter(({ isLeader }) => isLeader)).toHaveLength(1)
    return facts.members.filter(({ appliedAt }) => appliedAt !== undefined).map((member) => member.name)
  }
  expect(await written('all')).toEqual(['controlplane', 'controlplane-2', 'controlplane-3'])
  lab.cluster.fault({ type: 'powerOff', machine: 'controlplane-3' })
  await lab.cluster.kernel.runFor(30_000)
  expect(await written('most')).toEqual(['controlplane', 'controlplane-2'])
})
