/** The steps between admission and validation. Each changes `object` in place, and touches nothing else. */
import type { Strategy, StrategyContext } from '../../../api/kinds/kind.ts'
import { dropDisabledFields } from '../../../api/machinery/disabled-fields.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { Release } from '../../../api/machinery/releases.ts'

export function prepareCreate(
  object: KubeObject,
  strategy: Strategy<KubeObject>,
  release: Release | undefined,
  context: StrategyContext,
): void {
  const { metadata } = object
  if (strategy.disabledFields) dropDisabledFields(object, undefined, strategy.disabledFields, release)
  strategy.prepareForCreate?.(object, context)
  // As upstream, kinds that do not track a generation keep the client's value.
  if (strategy.generationOf) metadata.generation = 1
  else if (!metadata.generation) delete metadata.generation
}

/** `endpoint` is a subresource's strategy. */
export function prepareUpdate(
  object: KubeObject,
  old: KubeObject,
  strategy: Strategy<KubeObject>,
  release: Release | undefined,
  context: StrategyContext,
  endpoint: Pick<Strategy<KubeObject>, 'prepareForUpdate'> = strategy,
): void {
  object.metadata.generation = old.metadata.generation
  if (strategy.disabledFields) dropDisabledFields(object, old, strategy.disabledFields, release)
  endpoint.prepareForUpdate?.(object, old, context)
  restoreSystemFields(object, old)
}

/** Restores the system-managed metadata, which no update can change. */
function restoreSystemFields({ metadata }: KubeObject, { metadata: old }: KubeObject): void {
  metadata.uid ||= old.uid
  metadata.creationTimestamp = old.creationTimestamp
  metadata.namespace ??= old.namespace
  if (old.deletionTimestamp) metadata.deletionTimestamp = old.deletionTimestamp
  if (old.deletionGracePeriodSeconds !== undefined)
    metadata.deletionGracePeriodSeconds ??= old.deletionGracePeriodSeconds
}
