import type { MessageFlow, PathEnd, TrafficKind } from '../../../preload/contract/observe.ts'

/**
 * Infers the process at a message's unnamed end. Only the API server calls etcd, and only the kubelet calls the
 * runtime, probes pods and serves their logs.
 */
function inferProcess(kind: TrafficKind, other: PathEnd, runtime: string): string {
  switch (kind) {
    case 'storage':
      return 'kube-apiserver'
    case 'cri':
      return other.process === 'kubelet' ? runtime : 'kubelet'
    case 'probe':
    case 'log':
    case 'stream':
      return 'kubelet'
    default:
      return ''
  }
}

/**
 * Fills in a flow's missing process names where its traffic kind implies them. `runtimeOf` returns a machine's
 * container runtime.
 */
export function inferProcesses(flow: MessageFlow, runtimeOf: (machine: string) => string): MessageFlow {
  const from = withProcess(flow.from, flow.kind, flow.to, runtimeOf)
  const to = withProcess(flow.to, flow.kind, flow.from, runtimeOf)
  return from === flow.from && to === flow.to ? flow : { ...flow, from, to }
}

function withProcess(end: PathEnd, kind: TrafficKind, other: PathEnd, runtimeOf: (machine: string) => string): PathEnd {
  if (end.process !== '' || end.pod !== undefined || end.machine === '') return end
  const process = inferProcess(kind, other, runtimeOf(end.machine))
  return process === '' ? end : { ...end, process }
}
