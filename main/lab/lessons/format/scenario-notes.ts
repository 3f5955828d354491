import type { Step } from './lesson.ts'

/** Where this cluster is not the one that a Killercoda scenario was written for. */
export function scenarioNotes(imageid: string, pages: readonly (Step | undefined)[]): string[] {
  const notes: string[] = []
  if (/k3s/i.test(imageid))
    notes.push('Written for k3s. It runs on a kubeadm cluster here, without Traefik or the k3s load balancer.')
  if (/ubuntu20\.04/i.test(imageid))
    notes.push('Written for an older cluster on Ubuntu 20.04. It runs on the current kubeadm cluster here.')
  if (/\b172\.30\.[12]\.2\b/.test(JSON.stringify(pages)))
    notes.push("Killercoda's node addresses 172.30.1.2 and 172.30.2.2 are 192.168.64.10 and 192.168.64.11 here.")
  return notes
}
