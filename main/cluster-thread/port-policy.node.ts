import { basename } from 'node:path'
import { keyFingerprint } from '../api/machinery/secret-fingerprint.ts'
import { parsePrivateKey } from '../api/machinery/x509/keys.ts'
import type { PortPolicy } from '../control-plane/apiserver/authn/host-access.ts'
import type { RunStart } from '../experiments/replay/recording.ts'
import type { Kernel } from '../kernel/kernel.ts'
import { isAnyPrivate, recordGenerated } from './key-provenance.node.ts'
import { readPortAccess } from './port-access-file.node.ts'
import type { ThreadOptions } from './thread.ts'

/** Reads its files at each question, because another process can trust or export the lab while it runs. */
export function storedPortPolicy(options: ThreadOptions): PortPolicy {
  const { home, folder } = options
  const refusal =
    "the lab's port refuses this credential, because someone else could know it. It was typed in or comes from a " +
    `seed, or its key may be in an export or a copy. ${adviceFor(options)}`
  return (fingerprints) =>
    isAnyPrivate(home, folder, fingerprints) || readPortAccess(folder) === 'trusted' ? undefined : refusal
}

function adviceFor({ folder, disks, branch, isLesson }: ThreadOptions): string {
  const own = "Use the lab's kubeconfig"
  if (isLesson) return `${own}, or use this credential in a terminal of the lab.`
  if (branch) return `${own}, or trust the original lab and branch again.`
  if (disks === undefined) return `${own}, or start the lab with --trust (in startLab, with "trust: true").`
  return `${own}, or run "orrery lab trust ${basename(folder)}".`
}

/** Records the keys and tokens that this run generates from the host's entropy. Call once it is live, before boot. */
export function recordProvenance(kernel: Kernel, options: ThreadOptions, { pki, entropy }: RunStart): void {
  const record = (fingerprint: string): void => recordGenerated(options.folder, fingerprint)
  // A new lab's first keys never follow from its seed.
  if (!options.pki && !options.branch && !options.rehearsal)
    for (const key of [pki.ca.key, pki.tokenKey]) record(keyFingerprint(parsePrivateKey(key)!))
  if (entropy) kernel.onGeneratedSecret = record
}
