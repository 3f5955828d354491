/**
 * What the story judge finds and is not corrected yet, by the start of each fault. A lesson's test fails on any
 * other fault, and when one of these is gone.
 */
export const knownStoryFaults: Readonly<Record<string, readonly string[]>> = {
  // A chapter about two volumes names one, and its dashboard draws the other.
  'exam/ordinal-claims': ['picture: kubectl -n history delete pvc work-spool-1 work-spool-2'],
  // A candidate keeps counting down until it sees that another has taken the Lease.
  'internals/09-leader-election': ['countdown: "Lease kube-scheduler expires'],
  // The same, and two restarts of an API server without etcd, which the API shows 40 s late.
  'internals/10-raft': [
    'countdown: "container kube-apiserver of Pod kube-apiserver-controlplane-3 starts again',
    'countdown: "Lease kube-controller-manager expires',
    'countdown: "container kube-apiserver of Pod kube-apiserver-controlplane-2 starts again',
  ],
}
