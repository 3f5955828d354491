import { isObject } from '../../../../../main/api/machinery/json-value.ts'
import { conditionsOf } from '../../../../../main/explain/objects/health.ts'
import type { ApiObject } from '../../../../../main/explain/objects/object.ts'
import type { TableColumn, TableRow } from '../../../../shared/api/table.ts'
import { factList, type Fact, type Section } from '../../../parts/section.ts'
import { fromJson } from '../../../parts/value.ts'

const depthMax = 2
const itemSectionsMax = 10

function flatten(source: object, field: string, prefix: readonly string[] = []): Fact[] {
  return Object.entries(source).flatMap(([key, value]: [string, unknown]) => {
    const path = [...prefix, key]
    const keys = isObject(value) ? Object.keys(value) : []
    if (keys.length > 0 && path.length < depthMax && keys.every((each) => /^\w+$/.test(each)))
      return flatten(value as object, field, path)
    return [
      {
        label: path.join(' › '),
        field: [field, ...path].filter(Boolean).join('.'),
        value: fromJson(value) || JSON.stringify(value),
      },
    ]
  })
}

const isShortList = (value: unknown): value is object[] =>
  Array.isArray(value) && value.length > 0 && value.length <= itemSectionsMax && value.every(isObject)

/** Any JSON as facts. The items of a short list get a section each. */
export function fieldSections(
  title: string,
  source: unknown,
  field: string,
  omitted: readonly string[] = [],
): Section[] {
  if (!isObject(source)) return [factList(title, [{ label: field, field, value: fromJson(source) }])]
  const entries = Object.entries(source).filter(([key]) => !omitted.includes(key))
  const lists = entries.filter(([, value]) => isShortList(value)).slice(0, itemSectionsMax)
  return [
    factList(title, flatten(Object.fromEntries(entries.filter((entry) => !lists.includes(entry))), field)),
    ...lists.flatMap(([key, items]) => {
      const path = field ? `${field}.${key}` : key
      return (items as object[]).map((item, index) => factList(`${path}[${index}]`, flatten(item, path)))
    }),
  ]
}

export function genericSections(object: ApiObject): Section[] {
  return [
    ...fieldSections('Fields', object, '', ['apiVersion', 'kind', 'metadata', 'spec', 'status']),
    ...fieldSections('Spec', object.spec, 'spec'),
    ...fieldSections('Status', object.status, 'status', conditionsOf(object).length > 0 ? ['conditions'] : []),
  ]
}

/** What `kubectl get -o wide` prints, apart from what the header has. */
export function columnSection(columns: readonly TableColumn[], row: TableRow | undefined): Section {
  const all = columns.map(({ name }, index) => ({ label: name, value: fromJson(row?.cells[index]) }))
  return factList(
    '',
    all.filter(({ label }) => !/^(name|age|created ?at)$/i.test(label)),
  )
}
