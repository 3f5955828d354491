/** The lines that kube-apiserver logs as it starts. */
import type { CommandLine } from '../../../api/machinery/command-line.ts'
import { runningVersion } from '../../../api/machinery/kubernetes-version.ts'
import type { Parts } from '../dependencies.ts'

const certificateSources = {
  'client-ca-bundle': ['client-ca-file'],
  'request-header': ['requestheader-client-ca-file'],
  'serving-cert': ['tls-cert-file', 'tls-private-key-file'],
}

export function logConfiguration({ process, settings, admission }: Parts, line: CommandLine): void {
  const { journal } = process
  if (!line.has('external-hostname'))
    journal.infof(`external host was not specified, using ${settings.advertisedAddress}`)
  journal.infof(`Version: ${runningVersion(process)}`)
  for (const step of ['mutating', 'validating'] as const) {
    const names = admission.names(step)
    journal.infof(
      `Loaded ${names.length} ${step} admission controller(s) successfully in the following order: ${names.join()}.`,
    )
  }
  journal.infof('Using reconciler: lease')
  journal.info('Waiting for caches to sync')
}

/** Once the watch cache has read etcd. */
export function logStorageReady({ process: { journal }, resources }: Parts, line: CommandLine): void {
  journal.info('Caches are synced')
  for (const groupVersion of new Set([...resources.all()].map(({ kind }) => `${kind.group} ${kind.version}`)))
    journal.infof(`Adding GroupVersion ${groupVersion} to ResourceManager`)
  for (const [purpose, flags] of Object.entries(certificateSources)) {
    const paths = flags.map((flag) => line.text(flag))
    if (paths.every(Boolean)) journal.info('Starting controller', { name: [purpose, ...paths].join('::') })
  }
}

export function logControllers({ process: { journal }, flow, aggregation, customResources }: Parts): void {
  journal.infof('Starting apiserver lease garbage collector')
  journal.infof('Starting legacy_token_tracking_controller')
  if (flow) journal.infof('Starting API Priority and Fairness config controller')
  if (aggregation) journal.infof('Starting APIServiceRegistrationController')
  if (customResources) journal.infof('Starting crd-autoregister controller')
}
