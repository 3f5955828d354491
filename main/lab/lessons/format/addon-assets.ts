import type { ClusterSpec } from '../../../cluster/spec/spec.ts'
import { addonName, addonObjects, catalogueEntry } from '../../addons/addons.ts'
import { productFolder } from '../../host/paths.ts'
import type { Asset } from './lesson.ts'

const folder = '/opt/orrery/addons'

/** An add-on's objects as a file on the control plane, because a headless lesson has no client outside the cluster. */
export function addonAsset(text: string, spec: ClusterSpec): Asset {
  const name = addonName(text)
  const reason = spec.bare ? 'A bare lab has no cluster yet.' : catalogueEntry(name).unavailable?.(spec)
  if (reason) throw new Error(`${name} cannot be installed. ${reason}`)
  const documents = addonObjects(name, productFolder()).map((object) => JSON.stringify(object))
  return { machine: '', path: `${folder}/${name}.yaml`, content: Buffer.from(documents.join('\n---\n')) }
}

export function isAddonAsset({ path }: Asset): boolean {
  return path.startsWith(`${folder}/`)
}

/** Retries, because a custom resource cannot be created until its CRD is established. `apply` would mark the objects
 *  as the user's own, and the add-on could then not be disabled. */
export const installAddons = `set -e
. /opt/orrery/lesson.sh
created() { kubectl create -f ${folder} || kubectl get -f ${folder}; }
eventually created
kubectl get deployments,daemonsets -A -l orrery.example/addon --no-headers \\
  -o custom-columns=:.metadata.namespace,:.kind,:.metadata.name |
  while read -r namespace kind name; do kubectl -n "$namespace" rollout status "$kind/$name"; done
`
