import { expect, test, vi } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { bridge, useBridge } from '../../shared/bridge/bridge.ts'
import OpenQuestion from '../../shared/components/OpenQuestion.vue'
import { click, eventually, show, withLab } from '../../testing/mount.ts'
import CheckpointList from './CheckpointList.vue'

test('on a full disk, a checkpoint is erased only after a second question', async () => {
  withLab()
  const lab = bridge()
  const remove = vi.fn().mockRejectedValueOnce(new Error('the disk is full')).mockResolvedValue(null)
  const call = (name: string, argument: unknown): Promise<unknown> => {
    if (name === 'checkpoint.list') return Promise.resolve([{ name: 'big', savedAt: 0, bytes: 1 }])
    return name === 'checkpoint.delete' ? remove(argument) : lab.call(name as 'lab.list', argument as null)
  }
  useBridge({ ...lab, call: call as Bridge['call'] })
  show(OpenQuestion)
  const run = (change: () => Promise<unknown>): Promise<boolean> => change().then(() => true)
  const list = show(CheckpointList, { props: { lab: { name: 'mine' }, run } })

  await click('button', 'Delete…')
  await click('[role=alertdialog] button', 'Delete')
  await eventually(() => expect(remove.mock.calls).toEqual([[{ name: 'big' }]]))
  await click('[role=alertdialog] button', 'Erase')
  await eventually(() => expect(list.text()).toContain('Deleted “big”'))
  expect(remove).toHaveBeenLastCalledWith({ name: 'big', permanently: true })
})
