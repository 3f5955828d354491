import { computed, ref, watch, type Ref } from 'vue'
import { addonLabel } from '../../../main/api/machinery/addon-label.ts'
import type { AddonName, AddonState } from '../../../preload/contract/addons.ts'
import { usePath } from '../../shared/api/collection.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import { hostHas } from '../../shared/bridge/host.ts'

type Verb = 'enable' | 'disable'

export interface AddonControls {
  readonly addons: Ref<readonly AddonState[]>
  /** The error from reading the list; '' if none. */
  readonly error: Ref<string>
  readonly busy: Ref<AddonName | undefined>
  readonly change: (verb: Verb, addon: AddonState) => Promise<void>
  /** The equivalent `orrery addon` command. Undefined for an ephemeral lab. */
  readonly command: (verb: Verb, name: string) => string | undefined
}

/** The current lab's add-ons. Reloaded when one of their workloads changes. */
export function useAddons(): AddonControls {
  const lab = useLab()
  const toasts = useToasts()
  const addons = ref<readonly AddonState[]>([])
  const error = ref('')
  const busy = ref<AddonName>()
  const workloads = ['deployments', 'daemonsets'].map((plural) => usePath(() => `/apis/apps/v1/${plural}`))
  const versions = computed(() =>
    workloads
      .flatMap(({ items }) => items.value)
      .filter(({ metadata }) => metadata.labels?.[addonLabel])
      .map(({ metadata }) => metadata.resourceVersion)
      .join(),
  )
  watch(
    [versions, () => lab.state?.phase, () => lab.state?.name],
    async (_, __, onCleanup) => {
      let current = true
      onCleanup(() => (current = false))
      const result = await call('addons.list', null).catch((failure: unknown) => failure as Error)
      if (!current) return
      error.value = result instanceof Error ? result.message : ''
      addons.value = result instanceof Error ? [] : result
    },
    { immediate: true },
  )
  async function change(verb: Verb, { name, title }: AddonState): Promise<void> {
    busy.value = name
    try {
      await call(`addons.${verb}`, { name })
      toasts.note(`Add-on ${verb}d`, title)
    } catch (failure) {
      toasts.failure(`The add-on was not ${verb}d`, failure)
    }
    busy.value = undefined
  }
  const command = (verb: Verb, name: string): string | undefined =>
    lab.state && !lab.state.ephemeral && hostHas('commandLine')
      ? buildCommand(`orrery addon ${verb}`, [lab.state.name, name], {})
      : undefined
  return { addons, error, busy, change, command }
}
