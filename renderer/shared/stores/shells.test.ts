import { expect, test } from 'vitest'
import { nextTick } from 'vue'
import { withLab } from '../../testing/mount.ts'
import { useNavigation } from './navigation.ts'
import { useShells } from './shells.ts'
import { defaultTarget, useTerminals } from './terminals.ts'

async function prompt(id: string, namespace: string, readAt: number, source = 'config'): Promise<void> {
  const kubeconfig = { source, readAt, contexts: ['a'], current: { context: 'a', namespace } }
  useShells().take(id, { type: 'prompt', shell: id, machine: 'controlplane', isContinued: false, kubeconfig }, true)
  await nextTick()
}

test('a change in one terminal is true for another that reads the same files', async () => {
  withLab()
  await prompt('t2', 'shop', 2)
  await prompt('t1', 'default', 1)
  await prompt('t3', 'other', 3, 'own')
  const namespaces = ['t1', 't2', 't3'].map((id) => useShells().kubeconfigOf(id)?.current?.namespace)
  expect(namespaces).toEqual(['shop', 'shop', 'other'])
})

test('tables are in the terminal’s namespace, until the user chooses', async () => {
  withLab()
  const navigation = useNavigation()
  const { id } = (await useTerminals().open(defaultTarget))!
  await prompt(id, 'shop', 1)
  expect(navigation.namespaces).toEqual(['shop'])
  await useTerminals().open({ kind: 'shell' })
  expect(navigation.namespaces).toEqual(['shop'])
  navigation.namespaces = []
  useTerminals().activeId = id
  await prompt(id, 'other', 2)
  expect(navigation.namespaces).toEqual([])
})
