import type { Usage } from '../shared/flags.ts'

const others = `audit-(log|webhook|policy)-.+ authentication-(kubeconfig|skip-lookup|tolerate-lookup-failure)
  authentication-token-webhook-cache-ttl authorization-(always-allow-paths|kubeconfig|webhook-cache-.+) client-ca-file
  contention-profiling debug-socket-path deprecated-kubelet-completely-insecure disable-http2-serving emulated-version
  enable-priority-and-fairness feature-gates h help http2-max-streams-per-connection kubeconfig
  kubelet-certificate-authority(-text)? kubelet-client-(certificate|key) log[-_].+ logging-format
  permit-(address|port)-sharing profiling requestheader-.+ tls-.+ version`

export const usage: Usage = {
  program: 'metrics-server',
  simulated: {
    bool: 'kubelet-use-node-status-port',
    int: 'kubelet-port secure-port',
    duration: 'kubelet-request-timeout metric-resolution',
    ip: 'bind-address',
    text: 'kubelet-preferred-address-types node-selector',
  },
  short: { 'node-selector': 'l' },
  noEffect: 'cert-dir kubelet-insecure-tls',
  others: new RegExp(`^(${others.split(/\s+/).join('|')})$`),
}
