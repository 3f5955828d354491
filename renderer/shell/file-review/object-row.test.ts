import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { secretMask } from '../../../main/explain/objects/secret-mask.ts'
import ObjectRow from './ObjectRow.vue'

const metadata = { name: 'db' }
const secret = { apiVersion: 'v1', kind: 'Secret', metadata, stringData: { pin: '4711', password: 'open-sesame' } }
const stored = (pin: string) => ({ apiVersion: 'v1', kind: 'Secret', metadata, data: { pin: btoa(pin) } })
const copy = { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { key: 'https://ann:open-sesame@db' } }

test.each([
  [
    secret,
    { outcome: 'Update', target: { object: secret, live: stored('0815') }, result: stored('4711') },
    'pin: •••••• (changed)',
    btoa('0815'),
  ],
  [secret, { outcome: 'Rejected', message: 'Invalid value: "open-sesame"' }, 'Invalid value: "••••••"', '4711'],
  [copy, { outcome: 'Create' }, 'ann:••••••@db', 'open-sesame'],
])('a review shows secret values only on request: %#', async (object, change, masked, value) => {
  const props = { object, change: { news: [], ...change }, isHook: false, masked: secretMask([secret], () => []) }
  const view = mount(ObjectRow, { props: props as never })
  await view.find('button').trigger('click')
  expect(view.text()).toContain(masked)
  expect(view.html()).not.toMatch(new RegExp(`4711|sesame|${btoa('4711')}|${btoa('0815')}`))
  await view.find('button.secrets').trigger('click')
  expect(view.text()).toContain(value)
})
