import { mount } from '@vue/test-utils'
import { Text } from '@codemirror/state'
import { expect, it } from 'vitest'
import { cursorContext } from './cursor-context.ts'
import { diffLines } from './diff-lines.ts'
import DiffLines from './DiffLines.vue'

const pod = 'apiVersion: v1\nkind: "Pod"\nmetadata: {name: a}\n'

it.each([
  ['spec:\n  containers:\n  - name: a\n    |\n    image: b\n  - tty: true', ['spec', 'containers'], ['name', 'image']],
  ['spec:\n  containers:\n    - name: a\n    - im|', ['spec', 'containers'], []],
  ['spec:\n  containers:\n  - env:\n# note: x\n    - |', ['spec', 'containers', 'env'], []],
  ['spec:\n  containers:\n  - name: a\n  no|', ['spec'], ['containers']],
])('finds the mapping at the cursor in %j', (body, parents, siblings) => {
  const text = `kind: Service\n---\n${pod}${body}`
  const context = cursorContext(Text.of(text.replace('|', '').split('\n')), text.indexOf('|'))
  expect(context).toMatchObject({ apiVersion: 'v1', kind: 'Pod', parents, siblings })
})

it('truncates a long diff, reports the number of omitted lines, and opens them', async () => {
  const diff = mount(DiffLines, { props: { lines: diffLines('', 'a\n'.repeat(1_500)) } })
  expect(diff.findAll('.line')).toHaveLength(1_000)
  expect(diff.get('button').text()).toBe('500 more lines')
  await diff.get('button').trigger('click')
  expect(diff.findAll('.line')).toHaveLength(1_500)
})
