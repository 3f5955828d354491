import type { Addon } from '../shared/addon.ts'
import { policyAgentAccess } from './manifest.ts'

/** RBAC for the NetworkPolicy agent, which is a service of every node, in `main/node/network/policy`. */
export const networkPolicies: Addon = {
  bootstrap: { stage: 'early', kubeadmPhase: 'bootstrap-token', objects: policyAgentAccess },
}
