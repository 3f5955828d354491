import { expect, it } from 'vitest'
import type { MessageFlow, PathEnd, TrafficKind } from '../../../preload/contract/observe.ts'
import { inferProcesses as nameEndsWith } from './infer-processes.ts'

const inferProcesses = (flow: MessageFlow): MessageFlow =>
  nameEndsWith(flow, (machine) => (machine === 'o' ? 'crio' : 'containerd'))

const flow = (from: PathEnd, to: PathEnd, kind: TrafficKind): MessageFlow => ({
  from,
  to,
  kind,
  label: '',
  count: 1,
  bytes: 0,
  sentAt: 0,
  transitMs: 0,
  spanId: 0,
  user: false,
})
const on = (machine: string, process = ''): PathEnd => ({ machine, process })

it('infers the process of an unnamed sender or receiver from the traffic kind', () => {
  expect(inferProcesses(flow(on('cp'), on('cp', 'etcd'), 'storage')).from.process).toBe('kube-apiserver')
  expect(inferProcesses(flow(on('w', 'kubelet'), on('w'), 'cri')).to.process).toBe('containerd')
  expect(inferProcesses(flow(on('o', 'kubelet'), on('o'), 'cri')).to.process).toBe('crio')
  expect(inferProcesses(flow(on('w', 'containerd'), on('w'), 'cri')).to.process).toBe('kubelet')
  expect(inferProcesses(flow({ machine: 'w', process: '', pod: 'default/a' }, on('w'), 'probe'))).toMatchObject({
    from: { process: '' },
    to: { process: 'kubelet' },
  })
})

it('does not change ends that are named, external or ambiguous', () => {
  for (const same of [
    flow(on('', 'kubectl'), on('cp', 'kube-apiserver'), 'write'),
    flow(on(''), on('cp', 'kube-apiserver'), 'storage'),
    flow(on('w'), on('v'), 'traffic'),
  ])
    expect(inferProcesses(same)).toBe(same)
})
