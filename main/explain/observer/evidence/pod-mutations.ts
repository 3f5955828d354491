import type { PodMutation } from '../../../../preload/contract/evidence.ts'
import type { AdmissionChange } from '../../../api/contracts/admission-change.ts'
import { byIndex, changesBetween, pairItems, type Pairing } from '../../../api/machinery/object-changes.ts'
import { workloadKey } from '../../../api/machinery/workloads.ts'
import { shortText } from '../../../kernel/short-text.ts'

/** Pairs of a workload and a webhook or policy. The oldest goes first, and each keeps only its first fields. */
const mutationsMax = 200
const fieldsMax = 60
const valueMax = 120

/** Descends into whatever was added. Named items keep their new index, so that an insertion changes no other item. */
const toLeaves: Pairing = (before, after, path) => {
  if (typeof after !== 'object' || after === null) return undefined
  if (!Array.isArray(after)) return byIndex(before ?? {}, after, path)
  const named = pairItems(before ?? [], after, ['name'])
  return named?.map(([, old, item]) => [after.indexOf(item), old, item]) ?? byIndex(before ?? [], after, path)
}

/** What mutating webhooks and admission policies have set in each workload's pods. */
export class PodMutations {
  readonly #mutations = new Map<string, PodMutation>()

  list(): PodMutation[] {
    return [...this.#mutations.values()]
  }

  record({ kind, source: name, webhook, before, after }: AdmissionChange, time: number): void {
    const workload = workloadKey(after.metadata)
    const key = `${workload} ${kind} ${name} ${webhook}`
    const set = changesBetween(before, after, { pairing: toLeaves }).flatMap(({ path, after: value }) =>
      value === undefined ? [] : { path, value: shortText(String(value as string | number | boolean), valueMax) },
    )
    const byPath = new Map(
      [...(this.#mutations.get(key)?.fields ?? []), ...set].map((each) => [String(each.path), each]),
    )
    const source = { group: 'admissionregistration.k8s.io', kind, namespace: '', name }
    this.#mutations.delete(key)
    this.#mutations.set(key, { workload, source, webhook, time, fields: [...byPath.values()].slice(0, fieldsMax) })
    if (this.#mutations.size > mutationsMax) this.#mutations.delete(this.#mutations.keys().next().value!)
  }
}
