import { expect, test } from 'vitest'
import { defineComponent, h, nextTick } from 'vue'
import { show, withLab } from '../../testing/mount.ts'
import ObjectDiagnosis from './ObjectDiagnosis.vue'
import Problems from './Problems.vue'
import { useObjectFinding } from './use-object-finding.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'

const object = {
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name: 'a' },
  status: { conditions: [{ type: 'Ready', status: 'Unknown' }] },
}

const Inspected = defineComponent(() => {
  const finding = useObjectFinding(() => object)
  return () => h(ObjectDiagnosis, { object, finding: finding.value })
})

test.each([
  ['the inspector', Inspected],
  ['Problems', Problems],
])('%s hides the diagnosis until the user requests it', async (_, component) => {
  withLab('broken')
  const visibility = useDiagnosisVisibility()
  const view = show(component)
  const shown = () => view.find('.reason').exists()
  await expect.poll(shown, { timeout: 20_000 }).toBe(true)

  visibility.setMode('on-request')
  await nextTick()
  expect(shown()).toBe(false)
  await view.get('button').trigger('click')
  await expect.poll(shown, { timeout: 20_000 }).toBe(true)
  view.unmount()
})
