import { afterEach, expect, it } from 'vitest'
import { effectScope, nextTick } from 'vue'
import { useSidePanel } from '../../map/cluster-map/use-side-panel.ts'
import { useFieldReference } from '../../shared/stores/field-reference.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePanel } from '../../shared/stores/panel.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { showField, showYaml } from '../../shared/stores/shown-field.ts'
import { withLab } from '../../testing/mount.ts'

const pod = (name: string) => ({ group: '', kind: 'Pod', namespace: 'default', name })
const titles: Record<string, string> = { faults: 'Faults', versions: 'Versions' }
let scope = effectScope()
afterEach(() => scope.stop())

function setUp() {
  withLab()
  const [navigation, panel] = [useNavigation(), usePanel()]
  ;(scope = effectScope()).run(() => useSidePanel(() => titles[navigation.place.path[0] ?? '']))
  /** Does something, and returns the title of what the panel then shows. */
  const after = async (act: () => void): Promise<string | undefined> => {
    act()
    await nextTick()
    return panel.shown && panel.newest(panel.shown)?.title
  }
  return { navigation, panel, after }
}

it("goes back and forward through the inspector's history", () => {
  const { navigation, panel } = setUp()
  navigation.selectObject(pod('a'))
  navigation.selectObject(pod('a'))
  navigation.selectObject(pod('b'))
  navigation.selectProcess('etcd@controlplane')
  panel.back()
  panel.back()
  expect(navigation.isSelected(pod('a'))).toBe(true)
  expect(panel.previous).toBeUndefined()
  panel.forward()
  expect(navigation.isSelected(pod('b'))).toBe(true)
  navigation.selectObject(pod('c'))
  expect(panel.next).toBeUndefined()
  navigation.clear()
  expect(navigation.selection).toBeUndefined()
})

it('goes back through things of every kind, in order, and restores their routes', async () => {
  const { navigation, panel, after } = setUp()
  await after(() => navigation.go('map', 'faults', 'worker-2'))
  await after(() => navigation.selectObject(pod('a')))
  await after(() => navigation.go('map', 'versions'))
  await after(useFieldReference().open)
  await after(() => navigation.selectObject(pod('b')))
  for (const title of ['Field reference', 'Versions', 'Pod a', 'Faults']) expect(await after(panel.back)).toBe(title)
  expect(navigation.place.path).toEqual(['faults', 'worker-2'])
  expect([navigation.selection, useFieldReference().isOpen]).toEqual([undefined, false])
})

it('returns from a close-up to what the route had open', async () => {
  const { navigation, panel, after } = setUp()
  await after(() => navigation.go('map', 'faults', 'worker-2'))
  await after(() => {
    navigation.goCloser({ view: 'map', path: ['pod', 'default', 'a'] })
    navigation.selectObject(pod('a'))
  })
  expect(await after(panel.back)).toBe('Faults')
  expect(navigation.place.path).toEqual(['faults', 'worker-2'])
  expect(await after(() => navigation.go('map'))).toBeUndefined()
})

it('uncovers what is opened again, and a covered inspector does not fill the view', async () => {
  const { navigation, after } = setUp()
  await after(() => navigation.go('map', 'faults'))
  await after(() => navigation.selectObject(pod('a')))
  expect(await after(() => navigation.go('map', 'faults'))).toBe('Faults')
  expect(await after(() => navigation.selectObject(pod('a')))).toBe('Pod a')
  navigation.filled = 'inspector'
  await after(useFieldReference().open)
  expect(navigation.filled).toBeUndefined()
  await after(useFieldReference().close)
  expect(navigation.filled).toBe('inspector')
})

it('returns from an object’s YAML to its own picture, but not to another object’s', () => {
  const { navigation } = setUp()
  const filledAfterYamlOf = (name: string) => {
    navigation.selectObject(pod('a'))
    navigation.filled = 'files'
    showField(pod(name), 'spec.volumes')
    expect(navigation.filled).toBe('yaml')
    navigation.leaveYaml()
    return navigation.filled
  }
  expect(['a', 'b'].map(filledAfterYamlOf)).toEqual(['files', undefined])
})

it('keeps an object’s YAML in the picture’s place until the user goes elsewhere', () => {
  const { navigation } = setUp()
  const staysAfter = (act: () => void): boolean => {
    navigation.go('map', 'story')
    showYaml(pod('a'))
    act()
    return navigation.showsEditor
  }
  expect(staysAfter(() => navigation.replace({ view: 'map', path: [] }))).toBe(true)
  expect(staysAfter(() => usePlayer().openUnasked('Pod/default/b'))).toBe(true)
  expect(staysAfter(() => usePlayer().open('Pod/default/b'))).toBe(false)
  expect(staysAfter(() => navigation.selectObject(pod('b')))).toBe(false)
})
