import { certificatesOf } from '../../../api/machinery/x509/certificate.ts'
import type { Machine } from '../../../kernel/machine.ts'
import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import { runtimeState } from '../../../node/runtime/state.ts'

export const nodeAuthorityPath = '/etc/kubernetes/pki/ca.crt'

/** The cluster CA (PEM) in a node's files, if it has a valid one. After `kubeadm init`, it is not the lab's. */
export function nodeAuthority(machine: Machine): string | undefined {
  const text = ifReadable(() => runtimeState(machine).files.readText(nodeAuthorityPath))
  return text && certificatesOf(text).length > 0 ? text : undefined
}
