import { shallowRef } from 'vue'
import { missingOn, type HostFeature, type HostName } from '../../../preload/contract/hosts.ts'

const current = shallowRef<HostName>()

/** Called by the lab store. */
export function setHost(host: HostName | undefined): void {
  current.value = host
}

/** The line to show in place of a feature that this host lacks. */
export const whyMissing = (feature: HostFeature): string | undefined => missingOn(current.value ?? 'server', feature)

export const hostHas = (feature: HostFeature): boolean => whyMissing(feature) === undefined
