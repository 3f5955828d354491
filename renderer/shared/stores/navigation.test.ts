import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, test } from 'vitest'
import { useNavigation } from './navigation.ts'

beforeEach(() => {
  window.history.replaceState(null, '', '#/objects/configmaps')
  setActivePinia(createPinia())
})

test('a change of subject keeps the view, also right after the view opened', () => {
  const navigation = useNavigation()
  navigation.go('objects', 'secrets')
  navigation.replace(navigation.place, { follow: '1' })
  navigation.replace(navigation.place, { follow: '2' })
  expect(window.location.hash).toBe('#/objects/secrets?follow=2')
})

test('a change of subject does not undo a link that the user has just followed', () => {
  const navigation = useNavigation()
  const pending = '#/objects/deployments.apps'
  // A browser changes the address at once, and sends the event later.
  window.history.replaceState(null, '', pending)
  navigation.replace(navigation.place, {})
  window.dispatchEvent(new Event('hashchange'))
  expect([window.location.hash, navigation.place.path]).toEqual([pending, ['deployments.apps']])
})
