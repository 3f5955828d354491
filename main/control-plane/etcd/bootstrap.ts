import type { Member } from './client.ts'
import type { DataDirectory } from './log/storage.ts'
import type { LogOwner } from './log/write-ahead-log.ts'
import { parseUrl } from './membership.ts'
import type { Entry, Membership } from './proposal.ts'

/** The information that a starting member fetches from a running one. */
export interface ClusterInfo {
  readonly clusterId: string
  readonly members: readonly Member[]
}

/** The members that `--initial-cluster` names. Throws unless this member is among them with its own peer URLs. */
export function initialMembers(text: string, token: string, self: Pick<Member, 'name' | 'peerUrls'>): Member[] {
  const urls = new Map<string, string[]>()
  for (const item of text.split(',')) {
    const [, name, url = ''] = /^([^=]+)=(.*)$/.exec(item) ?? []
    if (name === undefined || !parseUrl(url))
      throw new Error(`invalid --initial-cluster item ${JSON.stringify(item)}: expected NAME=https://HOST:PORT`)
    if ([...urls.values()].flat().includes(url)) throw new Error(`initial cluster ${text} has duplicate url`)
    urls.set(name, [...(urls.get(name) ?? []), url])
  }
  const own = urls.get(self.name)
  if (!own)
    throw new Error(`couldn't find local name ${JSON.stringify(self.name)} in the initial cluster configuration`)
  if (sorted(own) !== sorted(self.peerUrls))
    throw new Error(
      `--initial-cluster has ${self.name}=${own.join()} but missing from --initial-advertise-peer-urls=${self.peerUrls.join()} (resolved urls: "${self.peerUrls.join()}" != "${own.join()}")`,
    )
  return [...urls]
    .map(([name, peerUrls]) => ({ id: idOf(`${sorted(peerUrls)} ${token}`), name, peerUrls, clientUrls: [] }))
    .sort((a, b) => (a.id < b.id ? -1 : 1))
}

/** The identity of a founding member. `salt` distinguishes clusters with the same founders. */
export function foundCluster(founders: readonly Member[], name: string, salt = ''): Required<LogOwner> {
  return {
    clusterId: idOf(`${founders.map(({ id }) => id).join()} ${salt}`),
    memberId: founders.find((member) => member.name === name)!.id,
    founders,
  }
}

/** The identity that `member add` reserved. Throws when `--initial-cluster` does not describe the cluster. */
export function joinCluster(cluster: ClusterInfo, initial: readonly Member[], name: string): Required<LogOwner> {
  if (cluster.members.length !== initial.length) throw new Error('error validating peerURLs: member count is unequal')
  const ids = initial.map(({ peerUrls }) => {
    const found = cluster.members.find((member) => sorted(member.peerUrls) === sorted(peerUrls))
    if (!found) throw new Error(`error validating peerURLs: no member has ${peerUrls.join()}`)
    return found.id
  })
  const memberId = ids[initial.findIndex((member) => member.name === name)]!
  return { clusterId: cluster.clusterId, memberId, founders: [] }
}

/** A member that lost its data has forgotten its votes and acknowledgements, so it must not return under its old ID. */
export function checkNeverStarted(cluster: ClusterInfo, memberId: string): void {
  if (cluster.members.some(({ id, clientUrls }) => id === memberId && clientUrls.length > 0))
    throw new Error(`member ${memberId} has already been bootstrapped: remove it from the cluster and add it again`)
}

/** For `--force-new-cluster`: the entry to append that removes every other member. */
export function forcedMembership(data: DataDirectory, founders: readonly Member[], self: Member): Entry {
  let last: Membership = data.snapshot ?? { members: founders, removed: [] }
  for (const { proposal } of data.entries) if (proposal.type === 'members') last = proposal
  const removed = [...last.removed, ...last.members.map(({ id }) => id)].filter((id) => id !== self.id)
  return {
    index: (data.snapshot?.index ?? 0) + data.entries.length + 1,
    term: data.state.term + 1,
    proposal: { type: 'members', members: [self], removed },
  }
}

const sorted = (urls: readonly string[]): string => [...urls].sort().join()

/** A deterministic ID of sixteen hexadecimal digits (FNV-1a, twice). */
export function idOf(text: string): string {
  const half = (seed: number): string => {
    let hash = seed
    for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193) >>> 0
    return hash.toString(16).padStart(8, '0')
  }
  return half(0x811c9dc5) + half(0x9e3779b1)
}
