import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'

/** Kubernetes' example device plugin. Its manifest is the sample `resources/manifests/sample-device-plugin.yaml`. */
export const sampleDevicePlugin: Addon = {
  programs: { 'sample-device-plugin': () => lazyProgram(async () => (await import('./programs.ts')).devicePlugin) },
}
