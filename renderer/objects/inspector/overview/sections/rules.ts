import type { PolicyRule, Role } from '../../../../../main/api/generated/types.ts'
import { table, type Section } from '../../../parts/section.ts'
import { chips, inline, lines, words, type Value } from '../../../parts/value.ts'

function resourcesValue({ resources, resourceNames, nonResourceURLs }: PolicyRule): Value {
  const names = resourceNames?.length ? inline(words('named'), chips(resourceNames)) : undefined
  return lines([...(resources ?? nonResourceURLs ?? []), names])
}

function groupsValue({ apiGroups }: PolicyRule): Value {
  return words(
    apiGroups ? `API group ${apiGroups.map((group) => group || '"" (core)').join(', ')}` : 'Non-resource URL',
  )
}

/** `own` says that the rules are fields of the inspected object, whose schema then explains them. */
export function rulesSection(title: string, { rules }: Role, own: boolean): Section {
  return table(
    title,
    rules,
    {
      Resources: [own ? 'rules.resources' : '', (rule) => lines([resourcesValue(rule), groupsValue(rule)])],
      Verbs: [own ? 'rules.verbs' : '', ({ verbs }) => chips(verbs)],
    },
    { empty: 'It has no rules, so it grants nothing.' },
  )
}
