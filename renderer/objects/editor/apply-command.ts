import { refDebounced } from '@vueuse/core'
import { computed, type ComputedRef, type Ref } from 'vue'
import { referenceTo } from '../../../main/explain/objects/object.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import { useDiscovery } from '../../shared/api/discovery.ts'
import { useKubectlNamespace } from './current-namespace.ts'
import type { Manifest } from './manifest.ts'
import { ManifestError, parseManifests } from './parse-manifests.ts'

/** Parsing at each key would slow typing down. */
const pauseMs = 400

function objectsIn(text: string): readonly Manifest[] {
  try {
    return parseManifests(text)
  } catch (error) {
    if (error instanceof ManifestError) return []
    throw error
  }
}

/**
 * Adds `-n` to a `kubectl apply` that would otherwise send objects elsewhere than to `namespace`. The result is undefined
 * if no command does what the window does, because kubectl refuses `-n` once an object names another namespace.
 */
export function useApplyCommand(
  command: () => string,
  text: Ref<string>,
  namespace: Readonly<Ref<string>>,
): ComputedRef<string | undefined> {
  const discovery = useDiscovery()
  const ofKubectl = useKubectlNamespace()
  const settled = refDebounced(text, pauseMs)
  return computed(() => {
    if (namespace.value === ofKubectl.value) return command()
    const named = objectsIn(settled.value)
      .filter((object) => discovery.forKind(referenceTo(object))?.namespaced !== false)
      .map(({ metadata }) => metadata.namespace)
    if (named.length > 0 && named.every(Boolean)) return command()
    if (named.some((each) => each && each !== namespace.value)) return undefined
    return `${command()} ${buildCommand('-n', [namespace.value])}`
  })
}
