import { parseDuration } from '../../api/machinery/time.ts'
import { isNotFound } from '../../api/machinery/status-error.ts'
import { inClusterClient } from '../../node/network/in-cluster.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { Flags } from './flags.ts'
import { apiVersion, requestKind, type CertificateRequest } from './kinds.ts'
import { encode } from './secrets.ts'
import { newKeyPair } from './webhook.ts'

/** `startupapicheck check api`: waits until a dry run of a CertificateRequest passes through both webhooks. */
export async function startupApiCheck(context: ProcessContext): Promise<number> {
  const flags = new Flags(context.argv)
  const client = inClusterClient(context, 'startupapicheck')
  const deadline = context.clock.now() + (parseDuration(flags.get('wait')) ?? 0)
  const namespace = flags.get('namespace', context.env.get('POD_NAMESPACE') ?? 'default')
  const create = (request: string) => {
    const metadata = { name: `cmapichecker-${context.random.suffix(5)}`, namespace }
    const spec = { request: encode(request), issuerRef: { name: 'cmapichecker' } }
    const object: CertificateRequest = { apiVersion, kind: 'CertificateRequest', metadata, spec }
    return client.create(requestKind, object, { dryRun: true })
  }
  const { request } = newKeyPair(context, { dnsNames: ['example.com'] })
  for (;;) {
    try {
      const { spec } = await create(request)
      if (!spec.username)
        throw new Error('the cert-manager mutation webhook did not mutate the dry-run CertificateRequest')
      const isDenied = await create('invalid').then(
        () => false,
        (error: Error) => error.message.includes('denied the request'),
      )
      if (!isDenied)
        throw new Error('the cert-manager validating webhook did not validate the dry-run CertificateRequest')
      await context.stdout.write('The cert-manager API is ready\n')
      return 0
    } catch (error) {
      const cause = isNotFound(error)
        ? 'the cert-manager CRDs are not yet installed on the Kubernetes API server'
        : (error as Error).message
      await context.stderr.write(`Not ready: ${cause}\n`)
      if (context.clock.now() >= deadline) return 1
      await context.sleep(parseDuration(flags.get('interval')) || 5000)
    }
  }
}
