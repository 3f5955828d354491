import type { Addon } from '../shared/addon.ts'
import { devicePlugin } from './programs.ts'

/** Kubernetes' example device plugin. Its manifest is the sample `resources/manifests/sample-device-plugin.yaml`. */
export const sampleDevicePlugin: Addon = {
  programs: { 'sample-device-plugin': () => devicePlugin },
}
