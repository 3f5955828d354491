import { expect, it } from 'vitest'
import { eventually, show, withLab } from '../../testing/mount.ts'
import { imageLabels } from './runtime-story.ts'
import RuntimePanel from './RuntimePanel.vue'

const nodes = ['worker-1', 'worker-2'].map((machine) => ({ machine, processId: `containerd@${machine}` }))

it('counts the repeats of a call in one row, apart from a failed one and from those of another node', async () => {
  withLab()
  const panel = show(RuntimePanel, { props: { instance: { isAll: true, all: nodes }, table: 'calls' } })
  const pulls = () =>
    panel
      .findAll('[role=row]')
      .map((row) => [...row.element.children].map((cell) => cell.textContent.trim()))
      .filter((cells) => cells.includes('PullImage'))
      .map((cells) => [cells.find((cell) => cell.startsWith('worker-')), cells[cells.indexOf('PullImage') - 1]])
  // Each node has eight pulls, of which the last but one failed.
  await eventually(() =>
    expect(pulls()).toEqual([
      ['worker-2', '7'],
      ['worker-1', '7'],
      ['worker-2', '1'],
      ['worker-1', '1'],
    ]),
  )
  panel.unmount()
})

it('drops an image’s registry, unless another image would then have its label', () => {
  const names = ['registry.k8s.io/pause:3.10', 'registry.k8s.io/pause:3.10', 'a.example/web:1', 'b.example/web:1']
  expect(imageLabels(names)).toEqual(['pause:3.10', 'pause:3.10', 'a.example/web:1', 'b.example/web:1'])
})
