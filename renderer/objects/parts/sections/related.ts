import type { Pod, RoleBinding } from '../../../../main/api/generated/types.ts'
import { cellPrinter } from '../../../shared/api/kinds.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { counted } from '../../../../main/text/number.ts'
import { typeName } from '../../../../main/explain/objects/relations/object-reader.ts'
import { table, type Section } from '../section.ts'
import { age, inline, kindWord, lines, linkTo, statusLink, words, type Value } from '../value.ts'
import type { Related, Relations } from '../../relations/relations.ts'
import type { Usage } from '../usage.ts'
import { amountText } from './amounts.ts'

function relatedSection(title: string, all: readonly Related[]): Section {
  return table(
    title,
    all,
    {
      Kind: ['', ({ reference }) => kindWord(reference.kind)],
      Name: [
        '',
        ({ reference, object, role }) =>
          inline(
            object ? statusLink(object) : { type: 'link', reference },
            words(detailOf({ reference, object, role })),
          ),
      ],
    },
    { headless: true },
  )
}

function detailOf({ reference, object, role }: Related): string | undefined {
  if (object && typeName(reference).endsWith('Binding.rbac.authorization.k8s.io')) {
    const { roleRef, metadata } = object as RoleBinding
    return `· grants ${roleRef.name} in ${metadata.namespace ?? 'all namespaces'}`
  }
  if (!role || role.replaceAll(' ', '') === reference.kind.toLowerCase()) return undefined
  return `· ${role === 'scales' ? 'scale target' : role}`
}

export function podSection(
  title: string,
  pods: readonly ApiObject[],
  usage?: ReadonlyMap<string, Usage>,
  notes?: ReadonlyMap<string, string>,
): Section {
  const print = cellPrinter('', 'Pod')
  const detail = (pod: ApiObject & Pod): Value => {
    const restarts = (pod.status?.containerStatuses ?? []).reduce((sum, each) => sum + each.restartCount, 0)
    const used = usage?.get(pod.metadata.name)
    const parts = [
      print?.('Status', pod, 0),
      restarts > 0 && counted(restarts, 'restart'),
      pod.status?.podIP,
      pod.spec?.nodeName,
      used && `uses ${amountText('cpu', used.cpu)} CPU, ${amountText('memory', used.memory)}`,
    ]
    return words(parts.filter(Boolean).join(' · '))
  }
  const named = (pod: ApiObject): Value => {
    const note = notes?.get(pod.metadata.name)
    return note ? lines([linkTo(pod), words(note, 'pending')]) : statusLink(pod)
  }
  const isNoted = ({ metadata }: ApiObject): number => Number(notes?.has(metadata.name))
  return table(
    title,
    (notes?.size ? pods.toSorted((a, b) => isNoted(b) - isNoted(a)) : pods) as readonly (ApiObject & Pod)[],
    {
      Pod: ['', (pod) => lines([named(pod), detail(pod)])],
      Ready: [
        '',
        (pod) => lines([print && `${String(print('Ready', pod, 0))}\u00a0ready`, age(pod.metadata.creationTimestamp)]),
      ],
    },
    { headless: true },
  )
}

/** `leading` has an object's pods and its owners, and goes near the top. */
export function relationSections(
  relations: Relations,
  verdicts: boolean,
  usage?: ReadonlyMap<string, Usage>,
  podNotes?: ReadonlyMap<string, string>,
): Record<'leading' | 'others', Section[]> {
  const pods = relations.selects.flatMap(({ object }) => (object?.kind === 'Pod' ? [object] : []))
  const owned = new Set(relations.owns.map(({ object }) => object))
  const merged = new Set(pods.every((pod) => owned.has(pod)) ? pods : [])
  // A status mark on the others would single out the missing one.
  const named = (all: readonly Related[]): readonly Related[] =>
    verdicts ? all : all.map((each) => ({ ...each, object: undefined }))
  return {
    leading: [
      podSection(merged.size > 0 ? 'Selects and owns' : 'Selects', pods, usage, podNotes),
      relatedSection('Owned by', named(relations.ownedBy)),
    ],
    others: [
      {
        ...relatedSection(
          'Owns',
          relations.owns.filter(({ object }) => !merged.has(object!)),
        ),
        note: 'Among the usual kinds. The deletion preview searches the others.',
      },
      relatedSection('Selects', pods.length > 0 ? [] : relations.selects),
      relatedSection('Selected by', relations.selectedBy),
      relatedSection('Uses', named(relations.uses)),
      relatedSection('Used by', relations.usedBy),
    ],
  }
}
