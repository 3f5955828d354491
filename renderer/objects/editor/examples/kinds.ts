import type { Resource } from '../../../shared/api/discovery.ts'
import { kindNames } from '../names.ts'

/** Lists the kinds that a manifest can create. A review, such as TokenReview, is not stored, so it cannot be applied. */
export function creatable(resources: readonly Resource[]): Resource[] {
  return resources.filter(({ verbs }) => verbs.includes('create') && verbs.includes('get'))
}

/** Words in files' names that kubectl does not know. */
const everydayNames: Readonly<Record<string, readonly string[]>> = {
  ConfigMap: ['config'],
  HTTPRoute: ['route'],
  NetworkPolicy: ['np'],
  PersistentVolume: ['volume'],
  PersistentVolumeClaim: ['claim'],
  ResourceQuota: ['rq'],
}

/**
 * Guesses the kind from a name such as `netpol.yaml` or `web-network-policy.yml`. The last words count first, since
 * `pod-quota` is a quota, and then the longest, since `cluster-role` is not a Role.
 */
export function guessKind(path: string, resources: readonly Resource[]): Resource | undefined {
  const fileName = path.replace(/^.*[/:]/s, '').replace(/\.ya?ml$/i, '')
  const words = fileName.toLowerCase().match(/[a-z]+/g) ?? []
  for (let end = words.length; end > 0; end--) {
    for (let start = 0; start < end; start++) {
      const name = words.slice(start, end).join('')
      const found = resources.find((each) => [...kindNames(each), ...(everydayNames[each.kind] ?? [])].includes(name))
      if (found) return found
    }
  }
  return undefined
}
