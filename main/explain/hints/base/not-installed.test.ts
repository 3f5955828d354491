import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { catalogue } from '../../../addons/table.ts'
import type { CustomResourceDefinition } from '../../../api/generated/types.ts'
import { parseYamlDocuments } from '../../../api/machinery/codec/yaml.ts'
import { projects } from './not-installed.ts'

const sample = (name: string): string =>
  readFileSync(new URL(`../../../../resources/manifests/${name}`, import.meta.url), 'utf8')

test('every kind that an add-on defines is listed under that add-on', () => {
  const defined = [...catalogue].flatMap(([addon, { manifests }]) =>
    manifests
      .flatMap(
        (each) => parseYamlDocuments('yaml' in each ? each.yaml : sample(each.sample)) as CustomResourceDefinition[],
      )
      .filter(({ kind }) => kind === 'CustomResourceDefinition')
      .map(({ spec }) => `${addon} ${spec.group} ${spec.names.kind}`),
  )
  const listed = projects.flatMap(({ addon, domain, kinds }) =>
    kinds.split(/\s+/).map((kind) => `${addon} ${domain} ${kind.split('/')[0]}`),
  )
  expect(defined.length).toBeGreaterThan(10)
  expect(defined.filter((each) => !listed.includes(each))).toEqual([])
  expect(projects.filter(({ addon }) => addon && !catalogue.has(addon))).toEqual([])
})
