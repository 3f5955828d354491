import { existsIn, type Lifetime } from '../../api/machinery/releases.ts'
import type { Run } from './run.ts'

interface ConfigApi extends Lifetime {
  readonly version: string
  readonly status: 'supported' | 'deprecated' | 'experimental' | 'removed'
  /** The last kubeadm that can migrate a removed version. */
  readonly migrateWith?: string
}

/** The versions of kubeadm's configuration API. */
const configApis: readonly ConfigApi[] = [
  { version: 'v1alpha1', status: 'removed', migrateWith: 'v1.11' },
  { version: 'v1alpha2', status: 'removed', migrateWith: 'v1.12' },
  { version: 'v1alpha3', status: 'removed', migrateWith: 'v1.14' },
  { version: 'v1beta1', status: 'removed', migrateWith: 'v1.15' },
  { version: 'v1beta2', status: 'removed', migrateWith: 'v1.22' },
  { version: 'v1beta3', status: 'deprecated', until: '1.36' },
  { version: 'v1beta3', status: 'removed', migrateWith: 'v1.36', since: '1.37' },
  { version: 'v1beta4', status: 'supported' },
  { version: 'v1', status: 'experimental', since: '1.37' },
]

const migrate =
  "'kubeadm config migrate --old-config old-config-file --new-config new-config-file', which will write the new, similar spec using a newer API version."

/** Throws unless this kubeadm reads documents of this version. */
export async function checkApiVersion(run: Run, apiVersion: string, kind: string): Promise<void> {
  const api = configApis.find((each) => `kubeadm.k8s.io/${each.version}` === apiVersion && existsIn(each, run.release))
  const subject = `API spec: "${apiVersion}" (kind: "${kind}")`
  if (!api) throw new Error(`no kind "${kind}" is registered for version "${apiVersion}": use kubeadm.k8s.io/v1beta4`)
  if (api.status === 'removed')
    throw new Error(
      `your configuration file uses an old ${subject}. Please use kubeadm ${api.migrateWith} instead and run ${migrate}`,
    )
  if (api.status === 'experimental')
    throw new Error(
      `experimental ${subject} is not allowed. You can use the --allow-experimental-api flag if the command supports it.`,
    )
  if (api.status === 'deprecated')
    await run.warn(`your configuration file uses a deprecated ${subject}. Please use ${migrate}`)
}
