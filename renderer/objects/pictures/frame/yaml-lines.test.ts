import { expect, it } from 'vitest'
import { parseYaml } from '../../../../main/api/machinery/codec/yaml.ts'
import { objectOf } from '../../../testing/object-reader.ts'
import { lastApplied } from '../../editor/manifest.ts'
import { isWithin } from './field.ts'
import { yamlLines } from './yaml-lines.ts'

const textOf = (lines) => lines.map(({ text }) => text).join('\n')

it('prints YAML that parses back, and gives each line its field', () => {
  const spec = { ports: [{ port: 80, targetPort: 'http' }, { port: 81 }], selector: { 'a.b/c': 'true' }, empty: {} }
  const lines = yamlLines(objectOf('Service', 'web', { spec }))
  expect(parseYaml(textOf(lines))).toMatchObject({ kind: 'Service', spec })
  const within = (path: string) => textOf(lines.filter((line) => isWithin(line.path, path)))
  expect(within('spec.ports[0]')).toBe('  - port: 80\n    targetPort: http')
  expect(within('spec.selector["a.b/c"]')).toBe('    a.b/c: "true"')
  expect(within('spec.port')).toBe('')
})

it('leaves out the annotations if it shows none of them', () => {
  const shown = (annotations: Record<string, string>) =>
    yamlLines(objectOf('Service', 'web', {}, { annotations })).filter(({ path }) => path.includes('annotations'))
  expect(shown({ [lastApplied]: '{}' })).toEqual([])
  expect(textOf(shown({ [lastApplied]: '{}', team: 'shop' }))).toBe('  annotations:\n    team: shop')
})

it("hides a Secret's values, also in its annotations", () => {
  const secret = objectOf(
    'Secret',
    'login',
    { data: { 'tls.key': 'c2VjcmV0', plain: 'c2VjcmV0' } },
    { annotations: { note: 'c2VjcmV0' } },
  )
  expect(textOf(yamlLines(secret)).match(/\(hidden\)|c2VjcmV0/g)).toEqual(['(hidden)', '(hidden)', '(hidden)'])
})
