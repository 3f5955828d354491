import { flushPromises } from '@vue/test-utils'
import { expect, onTestFinished, test } from 'vitest'
import { drafts, setDraft } from '../../objects/editor/drafts.ts'
import { useShells } from '../../shared/stores/shells.ts'
import { show, withLab } from '../../testing/mount.ts'
import UnsavedLine from './UnsavedLine.vue'

test('the warning about unsaved changes shows a file’s name as it is', async () => {
  withLab()
  setDraft({ type: 'node-file', lab: '', name: '/root/a`b.yaml' }, { base: '', text: 'a: 2' })
  onTestFinished(() => drafts.clear())
  const line = show(UnsavedLine)
  useShells().lastRun = { id: 't1', text: "cat 'a`b.yaml'" }
  await flushPromises()
  expect(line.findAll('.fact').map((each) => each.text())).toEqual(['a`b.yaml'])
})
