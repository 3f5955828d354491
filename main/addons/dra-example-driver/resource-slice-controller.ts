import { defineController, type ControllerDefinition } from '../../api/client/controller.ts'
import type { Node, ResourceSlice } from '../../api/generated/types.ts'
import { nodeKind } from '../../api/kinds/core/cluster/node.ts'
import { resourceSliceKind } from '../../api/kinds/resource/resource-slice.ts'
import { jsonEqual } from '../../api/machinery/equality.ts'
import { code, prose } from '../../text/marked-text.ts'

export interface ResourceSliceOptions {
  readonly driver: string
  readonly nodeName: string
  /** The slices of the node's pool, in allocation order. */
  readonly slices: readonly Pick<ResourceSlice['spec'], 'devices' | 'sharedCounters'>[]
}

const indexLength = 5
/** The resync delay after another client changes a slice. */
const syncDelayMs = 30_000

/**
 * Publishes a driver's devices on one node as ResourceSlices, and restores slices that are changed or deleted. Follows
 * the slice controller of k8s.io/dynamic-resource-allocation. Slice names include their index, so that the scheduler
 * tries them in order.
 */
export function resourceSliceController({ driver, nodeName, slices }: ResourceSliceOptions): ControllerDefinition {
  return defineController({
    name: `resourceslices-${driver}`,
    noun: 'pool',
    workers: 1,
    setUp({ informers, client, because }, queue) {
      const published = informers.of(resourceSliceKind, {
        fieldSelector: `spec.driver=${driver},spec.nodeName=${nodeName}`,
      })
      const again = (): void => queue.addAfter(nodeName, syncDelayMs)
      published.onChange({ updated: again, deleted: again })
      queue.add(nodeName)
      let owner: Node | undefined
      return async (key) => {
        because(
          key,
          'ResourceSlice',
          () => prose`the published devices of ${code(nodeName)} differ from those that ${code(driver)} has`,
        )
        owner ??= await client.get(nodeKind, nodeName)
        const generation = Math.max(0, ...published.list().map(({ spec }) => spec.pool.generation))
        const current = new Map<number, ResourceSlice>()
        const obsolete: ResourceSlice[] = []
        for (const slice of published.list()) {
          const index = /^[\da-f]{5}-/.test(slice.metadata.name) ? parseInt(slice.metadata.name, 16) : -1
          if (slice.spec.pool.generation === generation && index >= 0 && index < slices.length && !current.has(index))
            current.set(index, slice)
          else obsolete.push(slice)
        }
        const poolOf = (number: number): ResourceSlice['spec']['pool'] => ({
          name: nodeName,
          generation: number,
          resourceSliceCount: slices.length,
        })
        const specOf = (index: number, number: number): ResourceSlice['spec'] => ({
          driver,
          nodeName,
          pool: poolOf(number),
          ...slices[index]!,
        })
        const changed = [...current].filter(([index, { spec }]) => !jsonEqual(spec, specOf(index, generation)))
        // An update of several slices is not atomic, so a new pool generation hides the ones not yet written.
        const next = current.size === slices.length && changed.length <= 1 ? generation : generation + 1
        for (const { metadata } of obsolete) await client.delete(resourceSliceKind, metadata.name)
        for (const [index, slice] of next === generation ? changed : current)
          await client.update(resourceSliceKind, { ...slice, spec: specOf(index, next) })
        const ownerReferences = [
          { apiVersion: 'v1', kind: 'Node', name: nodeName, uid: owner.metadata.uid!, controller: true },
        ]
        for (let index = 0; index < slices.length; index++) {
          if (current.has(index)) continue
          const generateName = `${index.toString(16).padStart(indexLength, '0')}-${driver}-${nodeName}-`
          await client.create<ResourceSlice>(resourceSliceKind, {
            apiVersion: 'resource.k8s.io/v1',
            kind: 'ResourceSlice',
            metadata: { generateName, ownerReferences } as unknown as ResourceSlice['metadata'],
            spec: specOf(index, next),
          })
        }
        return undefined
      }
    },
  })
}
