import type { Addon } from '../shared/addon.ts'
import { kubeletPlugin } from './programs.ts'

/** Kubernetes' example DRA driver. Its manifest is the sample `resources/manifests/dra-gpu.yaml`. */
export const draExampleDriver: Addon = {
  programs: { 'dra-example-kubeletplugin': kubeletPlugin },
}
