import { Boxes } from '@lucide/vue'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { podOf } from '../../../../main/explain/objects/relations/pod-template.ts'
import { dependenciesOf } from '../../../../main/explain/objects/relations/references.ts'
import { resourceName, useDiscovery } from '../../../shared/api/discovery.ts'
import { phrased } from '../../../shared/search/phrasings.ts'
import { isKindTerm, kindTerm } from '../../../../main/explain/search/terms.ts'
import { nameTerm } from '../../../../main/explain/search/wish.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { answers } from '../../answers/answers.ts'
import { answerEntry, objectEntry, type Topic } from './object-entries.ts'
import { namedTerms, pairOf } from './subject.ts'

/** Whether one workload can reach another. */
const pairTopic: Topic = {
  document: phrased('pair'),
  entries({ wish, match }, index) {
    const called = pairOf(wish, index).slice(-1).flatMap(index.named)
    const target = called.find(({ kind }) => kind === 'Service') ?? called.find(({ kind }) => kind === 'Pod')
    const found = target && match(this.document, namedTerms(wish, index))
    const answer = target && answers.find(({ id, appliesTo }) => id.endsWith('reachability') && appliesTo(target))
    return found && answer ? [{ ...answerEntry(answer, target), match: found }] : []
  },
}

/** The objects of one kind that a named workload mounts or reads. */
const usedTopic = (kind: string): Topic => ({
  document: phrased(`used.${kind}`),
  entries({ wish, match }, index) {
    const found = match(this.document, namedTerms(wish, index))
    if (!found) return []
    const pods = wish.names.flatMap(index.named).flatMap((object) => podOf(object) ?? [])
    const used = new Set(
      pods.flatMap((pod) =>
        dependenciesOf(pod).flatMap((each) => (each.kind === kind ? `${pod.metadata.namespace}/${each.name}` : [])),
      ),
    )
    const isUsed = ({ metadata }: ApiObject): boolean => used.has(`${metadata.namespace}/${metadata.name}`)
    return (index.byKind.get(kind) ?? []).filter(isUsed).map((object) => ({ ...objectEntry(object), match: found }))
  },
})

/** The table of a named namespace, for the kind that the wish mentions. */
const namespaceTopic: Topic = {
  document: phrased('namespace'),
  entries({ wish, match }, index) {
    const name = wish.names.find((each) => index.named(each)[0]!.kind === 'Namespace')
    const found = name && match(this.document, [nameTerm(name), ...wish.terms.filter(isKindTerm)])
    if (!found) return []
    const resource = useDiscovery().listable.find(
      ({ kind, namespaced }) => namespaced && wish.terms.includes(kindTerm(kind)),
    )
    const run = (): void => {
      const navigation = useNavigation()
      navigation.namespaces = [name]
      navigation.go('objects', resource ? resourceName(resource) : 'pods')
    }
    const title = `${resource ? `${resource.kind} objects` : 'Objects'} in ${name}`
    return [{ id: `namespace ${name}`, title, hint: 'table', icon: Boxes, match: found, run }]
  },
}

/** What connects objects, is used by them or holds them. */
export const relationTopics: readonly Topic[] = [
  pairTopic,
  ...['Secret', 'ConfigMap', 'PersistentVolumeClaim'].map(usedTopic),
  namespaceTopic,
]
