import { flushPromises } from '@vue/test-utils'
import { beforeAll, expect, it } from 'vitest'
import type { Kind } from '../../../../main/api/kinds/kind.ts'
import { randomObject } from '../../../../main/api/kinds/testing/random-object.ts'
import { mustSchemaOf, type Definition, type SchemaType } from '../../../../main/api/machinery/schema.ts'
import { randomOf } from '../../../../main/api/machinery/testing/sample.ts'
import { loadKinds } from '../../../shared/api/kinds.ts'
import { referenceTo } from '../../../../main/explain/objects/object.ts'
import { useDiagnosisVisibility } from '../../../shared/stores/diagnosis-visibility.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { show, withLab } from '../../../testing/mount.ts'
import { objectOf, readerOf } from '../../../testing/object-reader.ts'
import { sampleOf, served, stored } from '../../../testing/sample-objects.ts'
import { typeName } from '../../../../main/explain/objects/relations/object-reader.ts'
import SectionList from '../../parts/SectionList.vue'
import Inspector from '../Inspector.vue'
import { kindSections, overviews } from './overviews.ts'
import { conditionSection } from '../../parts/sections/conditions.ts'

beforeAll(loadKinds)

const context = { reader: readerOf([]), verdicts: true, redacted: false }
const soon = { timeout: 30_000, interval: 5 }

async function unfoldFacts(inspector: ReturnType<typeof show>): Promise<void> {
  const entry = inspector.find('[data-entry=facts][aria-expanded=false]')
  if (entry.exists()) await entry.trigger('click')
}

function isInSchema(kind: Kind, path: string): boolean {
  let definition: Definition | undefined = mustSchemaOf(kind.schema)
  return path.split('.').every((name) => {
    const type: SchemaType | undefined = definition?.fields.get(name)?.type
    const element = type?.is === 'list' ? type.items : type
    definition = element?.is === 'object' ? element.target : undefined
    return type !== undefined
  })
}

it('opens every served kind with only its required fields', async () => {
  const lab = withLab()
  const errors: unknown[] = []
  const inspector = show(Inspector, { global: { config: { errorHandler: (error) => void errors.push(error) } } })
  expect(served.length).toBeGreaterThan(55)
  for (const kind of served) {
    const object = lab.cluster.put({ ...sampleOf(kind) })
    useNavigation().selectObject(referenceTo(object))
    await flushPromises()
    await expect
      .poll(async () => {
        await unfoldFacts(inspector)
        return errors.length > 0 || inspector.find('.facts[aria-busy=false] [aria-label=Metadata]').exists()
      }, soon)
      .toBe(true)
    expect.soft(errors.splice(0), kind.kind).toEqual([])
    expect.soft(inspector.text(), kind.kind).not.toMatch(/undefined|NaN|\[object/)
  }
  inspector.unmount()
}, 180_000)

it.each(served.filter((kind) => overviews.has(typeName(kind))))(
  '$kind: any object has an Overview, whose labels name fields of the schema',
  (kind) => {
    const paths = new Set<string>()
    for (let seed = 1; seed <= 8; seed++) {
      const object = stored(
        kind,
        randomObject(mustSchemaOf(kind.schema), randomOf(seed), { fill: seed / 8, depthMax: 5 }),
      )
      // A volume's source is shown field by field, with the keys of its maps.
      for (const section of kindSections(object, context).filter(({ title }) => !title.startsWith('Source:'))) {
        if (section.type === 'table') expect(section.rows(Infinity)).toHaveLength(section.count)
        const labels = section.type === 'table' ? section.columns : section.type === 'facts' ? section.facts : []
        for (const { field } of labels) if (field) paths.add(field)
      }
    }
    expect([...paths].filter((path) => !isInSchema(kind, path))).toEqual([])
  },
)

it.each(['Widget.example.com', 'HTTPRoute.gateway.networking.k8s.io'])(
  'shows a %s of any shape, with markup as text',
  (type) => {
    withLab()
    const markup = '<b>bold</b>'
    const object = objectOf(type, 'odd', {
      spec: { rules: 0, on: false, [markup]: [null, { deep: markup }] },
      status: { conditions: [null] },
    })
    const page = show(SectionList, {
      props: { sections: [...kindSections(object, context), conditionSection(object)] },
    })
    expect(page.findAll('dd').map((each) => each.text())).toEqual(['0', 'false', `- null\n- deep: ${markup}`, '- null'])
    expect(page.find('b').exists()).toBe(false)
    page.unmount()
  },
)

it('keeps verdicts back while a lesson hides diagnoses', async () => {
  const lab = withLab()
  const spec = {
    nodeSelector: { disk: 'none' },
    containers: [{ name: 'a', envFrom: [{ secretRef: { name: 'absent' } }] }],
  }
  const pod = lab.cluster.put({
    ...objectOf(
      'Pod',
      'held',
      { spec },
      { deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: ['example.com/hold'] },
    ),
  })
  const visibility = useDiagnosisVisibility()
  const inspector = show(Inspector)
  useNavigation().selectObject(referenceTo(pod))
  await expect
    .poll(() => unfoldFacts(inspector).then(() => inspector.text()), soon)
    .toMatch(/No Node matches disk=none.*absent not found/s)
  expect(inspector.get('.object-lead .state').text()).toMatch(/Terminating/)
  visibility.setMode('on-request')
  await flushPromises()
  expect(inspector.text()).not.toMatch(/No Node matches|not found/)
  await inspector.get('[data-entry=questions]').trigger('click')
  await inspector.get('[data-question=finalizers]').trigger('click')
  await expect.poll(() => inspector.get('.answer').text(), soon).toContain('Diagnosis is hidden')
  expect(inspector.get('.answer').text()).not.toContain('finalizer')
  visibility.reveal()
  await expect.poll(() => inspector.text(), soon).toContain('It is held by the finalizer example.com/hold.')
  inspector.unmount()
})
