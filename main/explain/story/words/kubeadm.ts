import type { Command } from '../../observer/history/command.ts'

const works: readonly (readonly [RegExp, string])[] = [
  [/^init/, 'kubeadm wrote certificates and static pod manifests, from which the kubelet starts the control plane.'],
  [
    /^join.* --control-plane/,
    'kubeadm added an etcd member, and wrote static pod manifests for another control plane.',
  ],
  [/^join/, 'With the bootstrap token, the kubelet got its own certificate and registered its node.'],
  [/^upgrade apply/, 'kubeadm replaced the control plane’s manifests one at a time, and it upgrades no kubelet.'],
  [/^reset/, 'kubeadm stopped the kubelet and removed its containers and credentials, but it deletes no Node object.'],
  [/^token create/, 'A bootstrap token is a Secret in kube-system, with which a new node can join.'],
]

/** What a kubeadm command that succeeded has done to its machine. No record shows that. */
export function kubeadmText(command: Command | undefined): string | undefined {
  const [program, ...words] = command?.start?.argv ?? []
  if (
    program !== 'kubeadm' ||
    command!.exitCode !== 0 ||
    words.some((word) => /^(phase|--dry-run|--skip-phases|--help|-h$)/.test(word))
  )
    return undefined
  return works.find(([pattern]) => pattern.test(words.join(' ')))?.[1]
}
