/** A list that found nothing. */
import { parseFieldSelector } from '../../../api/machinery/fields.ts'
import { matchesSelector, parseSelector } from '../../../api/machinery/labels.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { labelMisses } from '../../../api/machinery/selector-misses.ts'
import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import { code, didYouMean, listOf, only, plain, state, syntax, type Advice } from '../base/advice.ts'
import { replacements } from '../base/choices.ts'
import type { DiscoveredResource } from '../base/cluster-state.ts'
import type { SyntaxRepairs } from '../syntax/diagnosis.ts'
import { useOf, withFlag, withWords } from '../../../api/machinery/flags/reading.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { inNamespace } from './namespaces.ts'
import { hasFlag, type KubectlRun } from './run.ts'
import { fieldText, selectableFields } from './trial-api.ts'
import { objectsOf } from '../base/resource-objects.ts'

const namespacesOf = (objects: readonly KubeObject[]): string[] => [
  ...new Set(objects.map(({ metadata }) => metadata.namespace ?? '')),
]

function unmatchedLabels(
  run: KubectlRun,
  resource: DiscoveredResource,
  here: readonly KubeObject[],
  selector: string,
): SyntaxRepairs {
  const labels = [
    ...new Set(here.flatMap(({ metadata }) => Object.entries(metadata.labels ?? {}).map((pair) => pair.join('=')))),
  ]
  const terms = selector.split(',')
  const problem = (term: string): Prose => prose`No ${plain(resource.kind)} here has the label ${code(term)}`
  const replaced = (term: string, label: string): Advice =>
    state(
      prose`${problem(term)}. ${didYouMean(label)}`,
      withFlag(run, 'selector', terms.map((each) => (each === term ? label : each)).join(',')),
    )
  const missing = terms.filter((term) => /^[\w./-]+=[\w.-]*$/.test(term) && !labels.includes(term))
  const part = (label: string, index: number): string => label.split('=')[index] ?? ''
  const typos = missing.flatMap((term) => {
    const misses = here.flatMap(({ metadata }) => labelMisses(parseSelector(term), metadata.labels))
    const near = new Set(misses.flatMap(({ typo, found }) => (typo && found) || []))
    return [...near].map((label) => replaced(term, label))
  })
  const inSets = here.flatMap(({ metadata }) =>
    selector.includes('(') ? labelMisses(parseSelector(selector), metadata.labels) : [],
  )
  for (const { wanted, found = '', typo } of new Map(inSets.map((miss) => [miss.typo?.meant, miss])).values())
    if (typo)
      typos.push(
        ...replacements(run.argv, typo.written, typo.meant)
          .slice(0, 1)
          .map((argv) => state(prose`${problem(wanted)}. ${didYouMean(found)}`, argv)),
      )
  const use = useOf(run, 'selector')
  const isField = use && terms.every((each) => selectableFields(resource).includes(each.replace(/[!=].*/s, '')))
  const asField = isField
    ? [
        syntax(
          prose`${code(selector)} selects by a field, not by a label. Use ${code('--field-selector')}`,
          run.argv.toSpliced(use.index, use.length, `--field-selector=${selector}`),
        ),
      ]
    : []
  const otherKeys = terms.flatMap((term) =>
    labels
      .filter((label) => label !== term && !labels.includes(term) && part(label, 1) === term.split('=').at(-1))
      .map((label) => replaced(term, label)),
  )
  const matching = objectsOf(run.cluster.snapshot, resource).filter(({ metadata }) =>
    matchesSelector(parseSelector(selector), metadata.labels),
  )
  const homes = namespacesOf(matching).filter((each) => each !== run.namespace)
  const moved = homes.map((each) =>
    inNamespace(
      run,
      prose`The ${plain(resource.plural)} that match ${code(selector)} are in namespace ${code(each)}`,
      each,
    ),
  )
  const [term] = missing
  const sameKey = labels.filter((label) => term && part(label, 0) === part(term, 0))
  const others =
    sameKey.length > 0
      ? prose`Try ${listOf(sameKey, 'or', 4)}`
      : prose`To see the labels, list the ${plain(resource.plural)} with ${code('--show-labels')}`
  // A script asks for names or values, and often expects none.
  const isForScript = run.exitCode === 0 && /^(?:name|jsonpath|go-template)/.test(useOf(run, 'output')?.value ?? '')
  const facts = [
    homes.length > 1 &&
      prose`The ${plain(resource.plural)} that match ${code(selector)} are in namespaces ${listOf(homes)}. Choose one with ${code('-n')}`,
    term && here.length > 0 && !isForScript && prose`${problem(term)}. ${others}`,
    !term &&
      terms.length > 1 &&
      here.length > 0 &&
      !isForScript &&
      prose`No ${plain(resource.kind)} here matches all of ${listOf(terms)}. A comma in a selector means "and", so use fewer terms`,
  ]
  const fact = run.isDestructive ? undefined : facts.find((each) => typeof each === 'string')
  return { repairs: [moved, asField, typos, otherKeys], otherwise: fact ? state(fact) : undefined }
}

function unmatchedFields(
  run: KubectlRun,
  resource: DiscoveredResource,
  here: readonly KubeObject[],
  selector: string,
): SyntaxRepairs {
  const repairs = parseFieldSelector(selector).terms.flatMap(({ field, value }) =>
    nearestNames(
      value,
      here.map((object) => fieldText(resource, object, field) ?? ''),
    ).map((each) =>
      state(
        prose`No ${plain(resource.kind)} has ${code(`${field}=${value}`)}. ${didYouMean(each)}`,
        withFlag(
          run,
          'field-selector',
          selector.replace(`=${value}`, () => `=${each}`),
        ),
      ),
    ),
  )
  return { repairs: [repairs] }
}

export function emptyList(run: KubectlRun, resource: DiscoveredResource): SyntaxRepairs | undefined {
  const { cluster, namespace } = run
  const isEverywhere = useOf(run, 'all-namespaces') !== undefined
  const here = objectsOf(cluster.snapshot, resource, isEverywhere ? undefined : namespace)
  const [labels, fields] = [useOf(run, 'selector')?.value, useOf(run, 'field-selector')?.value]
  if (fields) return unmatchedFields(run, resource, here, fields)
  if (labels) return unmatchedLabels(run, resource, here, labels)
  const homes = namespacesOf(objectsOf(cluster.snapshot, resource)).filter((each) => !isSystemNamespace(each))
  if (here.length > 0 || homes.length === 0 || useOf(run, 'namespace') || resource.kind === 'Event') return undefined
  const fact = prose`There are no ${plain(resource.plural)} in namespace ${code(namespace)}, but there are some in ${listOf(homes, 'and', 3)}`
  const home = only(homes)
  if (home) return { repairs: [[inNamespace(run, fact, home)]] }
  return {
    repairs: [
      hasFlag(run, 'all-namespaces')
        ? [state(prose`${fact}. Add ${code('-A')} to list all namespaces`, withWords(run, '-A'))]
        : [],
    ],
  }
}

/** Explains a selector that the API server cannot read. */
export function wrongSelector(run: KubectlRun, resource: DiscoveredResource): SyntaxRepairs | undefined {
  const [labels, fields] = [useOf(run, 'selector')?.value, useOf(run, 'field-selector')?.value]
  const known = selectableFields(resource)
  const field = fields
    ?.split(',')
    .map((term) => term.replace(/[!=].*/s, ''))
    .find((each) => !known.includes(each))
  if (fields && field !== undefined) {
    const problem = prose`You cannot select ${plain(resource.plural)} by the field ${code(field)}`
    const meant = [
      ...nearestNames(field, known),
      ...known.filter((each) => each.toLowerCase().endsWith(`.${field.replace(/.*\./, '').toLowerCase()}`)),
    ]
    const repairs = meant.map((each) =>
      syntax(prose`${problem}. ${didYouMean(each)}`, withFlag(run, 'field-selector', fields.replace(field, each))),
    )
    return { repairs: [repairs], otherwise: syntax(prose`${problem}. Use ${listOf(known, 'or', 10)}`) }
  }
  if (!labels) return undefined
  const text = prose`The label selector is not valid. Write each term as ${code('KEY=VALUE')}, and separate the terms with commas`
  return {
    repairs: [
      [syntax(text, withFlag(run, 'selector', labels.replace(/: ?/g, '=').replace(/ *(?:&&?|;| and ) */g, ',')))],
    ],
    otherwise: syntax(text),
  }
}
