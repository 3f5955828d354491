import { expect } from 'vitest'
import { apiVersionOf, type Kind } from '../../../main/api/kinds/kind.ts'
import type { TypeLookup } from '../../../renderer/objects/answers/quota/quota-users.ts'
import { typeName, type ObjectReader } from '../../../main/explain/objects/relations/object-reader.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { readerOf } from '../../../renderer/testing/object-reader.ts'
import type { SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

/** `SEED` chooses the first seed, and `COUNT` how many there are. */
export function seeds(count: number): number[] {
  const first = Number(process.env['SEED'] ?? 1)
  return Array.from({ length: Number(process.env['COUNT'] ?? count) }, (_, index) => first + index)
}

export async function kubectl(lab: SimulatedLab, line: string): Promise<string> {
  const { out, err, code } = await runOnMachine(lab, `kubectl ${line}`, 'controlplane')
  expect(code, err).toBe(0)
  return out
}

/** The cluster's objects now, as the window would list them. */
export function readCluster({ cluster }: SimulatedLab): { reader: ObjectReader; typeFor: TypeLookup } {
  const { objects } = cluster.load
  const kinds: readonly Kind[] = [...objects.kinds()]
  const all = kinds.flatMap((kind) =>
    objects.list(kind).map((item): ApiObject => ({ ...item, kind: kind.kind, apiVersion: apiVersionOf(kind) })),
  )
  return {
    reader: readerOf(all),
    typeFor: ({ group, plural }) =>
      kinds.filter((kind) => kind.group === group && kind.plural === plural).map(typeName)[0],
  }
}
