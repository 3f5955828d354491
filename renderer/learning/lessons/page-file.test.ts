import { expect, test } from 'vitest'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { click, show, shownElement, withLab } from '../../testing/mount.ts'
import PageFile from './PageFile.vue'

test('a file that a picture covers can be opened again with one click', async () => {
  withLab()
  const navigation = useNavigation()
  const button = show(PageFile, { props: { path: '/root/policy.yaml', hasView: false } })
  await shownElement('button', 'Show the map')

  navigation.selectObject({ group: '', kind: 'Pod', namespace: 'default', name: 'web' })
  navigation.filled = 'picture'
  await click('button', 'Open policy.yaml')
  expect([navigation.filled, navigation.selection]).toEqual([undefined, undefined])
  expect(button.text()).toBe('Show the map')
})
