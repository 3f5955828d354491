import type { CustomResourceDefinition, RoleBinding } from '../../../api/generated/types.ts'
import { isPodActive } from '../../../api/machinery/pod.ts'
import { watchingAccounts, type WatchingAccount } from '../../../api/machinery/watching-accounts.ts'
import { groupOf, type ApiObject } from '../../objects/object.ts'
import type { Snapshot, Stored } from '../snapshot.ts'

/** The accounts by type, until one of the lists that they come from changes. */
let known: { readonly lists: readonly WeakRef<object>[]; readonly byType: Map<string, WatchingAccount[]> } | undefined

function accountsOf({ apiVersion, kind }: ApiObject, snapshot: Snapshot): readonly WatchingAccount[] {
  const definitions = snapshot.listOther('apiextensions.k8s.io', 'CustomResourceDefinition') ?? []
  const [wide, narrow] = [snapshot.list('ClusterRoleBinding'), snapshot.list('RoleBinding')]
  const lists = [definitions, wide, narrow, snapshot.list('ClusterRole'), snapshot.list('Role')]
  if (!known?.lists.every((list, index) => list.deref() === lists[index]))
    known = { lists: lists.map((list) => new WeakRef(list)), byType: new Map() }
  const group = groupOf(apiVersion)
  const key = `${group}/${kind}`
  if (!known.byType.has(key)) {
    const plural = (definitions as unknown as readonly CustomResourceDefinition[]).find(
      ({ spec }) => spec.group === group && spec.names.kind === kind,
    )?.spec.names.plural
    const rulesOf = ({ metadata, roleRef }: RoleBinding): Stored<'Role'>['rules'] =>
      (roleRef.kind === 'Role'
        ? snapshot.get('Role', roleRef.name, metadata.namespace)
        : snapshot.get('ClusterRole', roleRef.name)
      )?.rules
    known.byType.set(
      key,
      plural ? watchingAccounts([...wide, ...narrow] as RoleBinding[], rulesOf, { group, plural }) : [],
    )
  }
  return known.byType.get(key)!
}

/** The images of a custom resource's operators, if it has some and all run as placeholders. */
export function placeholderOperatorsOf(object: ApiObject, snapshot: Snapshot): string[] {
  const placeholders = snapshot.sources.lab()?.placeholders ?? []
  if (placeholders.length === 0) return []
  const images = accountsOf(object, snapshot)
    .filter(({ onlyIn }) => !onlyIn || onlyIn === object.metadata.namespace)
    .flatMap(({ namespace, name }) =>
      snapshot.list('Pod', namespace).filter((pod) => pod.spec?.serviceAccountName === name && isPodActive(pod)),
    )
    .map(({ metadata, spec }) => {
      const main = metadata.annotations?.['kubectl.kubernetes.io/default-container'] ?? spec?.containers[0]?.name
      return placeholders.find(
        ({ namespace, pod, container }) =>
          pod === metadata.name && namespace === metadata.namespace && container === main,
      )?.image
    })
  return images.every((image) => image !== undefined) ? [...new Set(images)].sort() : []
}
