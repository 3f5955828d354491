import type { ClientCertificate } from '../../../kernel/http.ts'

/** The client certificate of the NetworkPolicy agent, which runs as a systemd service on each node. */
export const policyAgentCertificate: ClientCertificate = {
  commonName: 'system:kube-network-policies',
  organizations: [],
}
