import { expect, onTestFinished, test } from 'vitest'
import { nextTick } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { show, withLab } from '../../testing/mount.ts'
import SidePanel from './SidePanel.vue'

function focusedControl(): HTMLElement {
  const button = document.body.appendChild(document.createElement('button'))
  onTestFinished(() => button.remove())
  button.focus()
  return button
}

test('a story takes the focus from the control that opened it', () => {
  withLab()
  focusedControl()
  usePlayer().open('Pod/default/web')
  const panel = show(SidePanel, { props: { label: 'Story' } })
  expect(document.activeElement).toBe(panel.get('section').element)
})

test('a story that loads late leaves the focus where the user has gone since', () => {
  withLab()
  usePlayer().open('Pod/default/web')
  document.body.dispatchEvent(new Event('pointerdown', { bubbles: true }))
  const menu = focusedControl()
  show(SidePanel, { props: { label: 'Story' } })
  expect(document.activeElement).toBe(menu)
})

test('a story that opens by itself leaves the focus alone, also in a panel that is open already', async () => {
  withLab()
  const terminal = focusedControl()
  usePlayer().openUnasked('Pod/default/web')
  show(SidePanel, { props: { label: 'Story' } })
  usePlayer().openUnasked('Pod/default/db')
  expect(useNavigation().following.follow).toBe('Pod/default/db')
  await nextTick()
  expect(document.activeElement).toBe(terminal)
})
