import { defineController, type ControllerDefinition } from '../../../api/client/controller.ts'
import { configMapKind } from '../../../api/kinds/core/config/config-map.ts'
import { namespaceKind } from '../../../api/kinds/core/cluster/namespace.ts'
import { exponentialBounds } from '../../../api/machinery/metrics/buckets.ts'
import { hasCause, isAlreadyExists, isNotFound, StatusError } from '../../../api/machinery/status-error.ts'
import { code, prose } from '../../../text/marked-text.ts'

const rootCertificateConfigMap = 'kube-root-ca.crt'
const descriptionAnnotation = 'kubernetes.io/description'
const description =
  'Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. ' +
  'No other usage is guaranteed across distributions of Kubernetes clusters.'

/**
 * Publishes the cluster's root CA certificate (PEM) in a ConfigMap in every namespace, so that pods can verify the API
 * server. Follows pkg/controller/certificates/rootcacertpublisher.
 */
export function rootCertificatePublisher(certificate: string): ControllerDefinition {
  return defineController({
    name: 'root-ca-certificate-publisher-controller',
    noun: 'namespace',
    queueName: 'root_ca_cert_publisher',
    workers: 1,
    setUp({ because, process, client, informers, metrics }, queue) {
      const namespaces = informers.of(namespaceKind)
      const maps = informers.of(configMapKind)
      namespaces.onChange({
        added: ({ metadata }) => queue.add(metadata.name),
        updated: ({ metadata }) => queue.add(metadata.name),
      })
      const touched = ({ metadata }: { metadata: { name: string; namespace?: string } }): void => {
        if (metadata.name === rootCertificateConfigMap) queue.add(metadata.namespace!)
      }
      maps.onChange({ updated: touched, deleted: touched })
      const publish = async (namespace: string): Promise<void> => {
        if (namespaces.get(undefined, namespace)?.status?.phase !== 'Active') return
        const present = maps.get(namespace, rootCertificateConfigMap)
        const data = { 'ca.crt': certificate }
        if (!present) {
          because(
            namespace,
            'ConfigMap',
            () => prose`namespace ${code(namespace)} has no copy of the cluster’s CA certificate`,
          )
          const metadata = {
            name: rootCertificateConfigMap,
            namespace,
            annotations: { [descriptionAnnotation]: description },
          }
          try {
            await client.create(configMapKind, { apiVersion: 'v1', kind: 'ConfigMap', metadata, data })
          } catch (error) {
            // A terminating or deleted namespace needs nothing. AlreadyExists means a stale cache, whose update
            // triggers another sync.
            if (!isAlreadyExists(error) && !isNotFound(error) && !hasCause(error, 'NamespaceTerminating')) throw error
          }
          return
        }
        const right =
          Object.keys(present.data ?? {}).length === 1 &&
          present.data?.['ca.crt'] === certificate &&
          Boolean(present.metadata.annotations?.[descriptionAnnotation])
        if (right) return
        because(
          namespace,
          'ConfigMap',
          () => prose`the copy of the cluster’s CA certificate in namespace ${code(namespace)} was changed`,
        )
        const annotations = { ...present.metadata.annotations, [descriptionAnnotation]: description }
        await client.update(configMapKind, { ...present, metadata: { ...present.metadata, annotations }, data })
      }
      const help = 'Number of namespace syncs happened in root ca cert publisher.'
      const syncs = metrics.counter('root_ca_cert_publisher_sync_total', 'ALPHA', help)
      const syncSeconds = metrics.histogram(
        'root_ca_cert_publisher_sync_duration_seconds',
        'ALPHA',
        help,
        exponentialBounds(0.001, 2, 15),
      )
      return async (namespace) => {
        const from = process.clock.now()
        let code = 200
        try {
          await publish(namespace)
        } catch (error) {
          code = error instanceof StatusError ? (error.status.code ?? 500) : 500
          throw error
        } finally {
          syncs.add({ code })
          syncSeconds.observe((process.clock.now() - from) / 1000, { code })
        }
        return undefined
      }
    },
  })
}
