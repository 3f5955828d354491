import { expect, test } from 'vitest'
import { defineComponent, h } from 'vue'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { InstanceReport } from '../../../preload/contract/component-health.ts'
import { bridge, useBridge } from '../../shared/bridge/bridge.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { useNotice } from '../../shared/stores/notices.ts'
import { show, withLab } from '../../testing/mount.ts'
import FailurePanel from './FailurePanel.vue'

const state = { state: 'down', summary: 'crash-looping' } as const
const report: InstanceReport = {
  fault: {
    ...state,
    id: 'a',
    code: 'exits',
    reason: 'Component down',
    evidence: [],
    consequence: 'It exits.',
    error: 'a secret error',
    since: 0,
    suspects: [{ target: { machine: 'a', path: '/etc/secret.yaml' }, field: '--secret' }],
    checked: ['no secret is missing'],
    history: { worked: false },
    cause: 'It exits: `<b>secret</b>`',
    next: { purpose: 'Read it', command: "cat 'secret; reboot'" },
    dependency: { component: 'etcd', name: 'a' },
  },
  log: [{ time: 0, level: 'error', text: 'secret line' }],
}

test('a lesson hides the cause, the log and the command until the user asks', async () => {
  withLab()
  const listen = (name: string, _: unknown, emit: (event: unknown) => void) => {
    if (name === 'observe.instance') emit(report)
    return () => {}
  }
  useBridge({ ...bridge(), listen: listen as Bridge['listen'] })
  useDiagnosisVisibility().setMode('on-request')
  const instance = { ...state, name: 'a', machine: 'a', processId: 'kube-scheduler@a' }
  const view = show(FailurePanel, { props: { component: 'scheduler', instance } })
  await expect.poll(() => view.text(), { timeout: 20_000 }).toContain('kube-scheduler is crash-looping')
  expect(view.html()).not.toMatch(/secret|etcd/)

  await view.get('button').trigger('click')
  for (const text of ['<b>secret</b>', 'secret line', "cat 'secret; reboot'", 'Open the etcd dashboard'])
    expect(view.text()).toContain(text)
  await view.get('button[aria-expanded]').trigger('click')
  for (const text of ['/etc/secret.yaml', 'No secret is missing', 'a secret error', 'never worked'])
    expect(view.text()).toContain(text)
  view.unmount()
})

test('a lesser place leaves the cause to the failure panel', async () => {
  withLab()
  const listen = (name: string, _: unknown, emit: (event: unknown) => void) => {
    if (name === 'observe.instance')
      emit({ ...report, fault: { ...report.fault, instance: { component: 'scheduler', name: 'a' } } })
    return () => {}
  }
  useBridge({ ...bridge(), listen: listen as Bridge['listen'] })
  const notice = show(
    defineComponent(() => {
      const isRepeat = useNotice('lab', () => [{ findingId: 'scheduler@a' }])
      return () => h('p', isRepeat.value ? 'left out' : 'shown')
    }),
  )
  expect(notice.text()).toBe('shown')
  const instance = { ...state, name: 'a', machine: 'a', processId: 'kube-scheduler@a' }
  const panel = show(FailurePanel, { props: { component: 'scheduler', instance } })
  await expect.poll(() => notice.text(), { timeout: 20_000 }).toBe('left out')
  panel.unmount()
  await expect.poll(() => notice.text(), { timeout: 20_000 }).toBe('shown')
})

test('a summary with a verb of its own gets no second one', async () => {
  withLab()
  const listen = (name: string, _: unknown, emit: (event: unknown) => void) => {
    if (name === 'observe.instance') emit(report)
    return () => {}
  }
  useBridge({ ...bridge(), listen: listen as Bridge['listen'] })
  const summary = 'has no working pod network'
  const instance = { state: 'degraded', summary, name: 'a', machine: 'a', processId: 'kubelet@a' } as const
  const view = show(FailurePanel, { props: { component: 'kubelet', instance } })
  await expect.poll(() => view.text(), { timeout: 20_000 }).toContain(`kubelet ${summary}`)
  view.unmount()
})
