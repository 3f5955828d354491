import { textResponse } from '../../../kernel/http.ts'
import { readGoFlags } from '../../lib/go-flags.ts'
import { goError, goListen, goRoutes, goText, untilKilled, type GoRoute } from '../../network/go-http.ts'
import { klog } from '../../lib/go-log.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { goKeyPair } from '../../network/tls/key-pair.ts'

type Labels = Readonly<Record<string, string>>

/** The fields of an AdmissionReview's object that the rules inspect. */
interface Reviewed {
  readonly metadata?: { readonly name?: string; readonly labels?: Labels }
  readonly data?: Labels
  readonly spec?: { readonly containers?: readonly Named[]; readonly initContainers?: readonly Named[] }
  readonly stdin?: boolean
  readonly container?: string
}

interface Named {
  readonly name: string
}

interface AdmissionRequest {
  readonly uid: string
  readonly operation: string
  readonly name?: string
  readonly subResource?: string
  readonly resource: { readonly group: string; readonly version: string; readonly resource: string }
  readonly object?: Reviewed | null
  readonly oldObject?: Reviewed | null
}

interface AdmissionResult {
  readonly allowed: boolean
  readonly status?: {
    readonly message?: string
    readonly reason?: string
    readonly status?: string
    readonly code?: number
  }
  readonly patch?: string
  readonly patchType?: 'JSONPatch'
}

type Rule = (request: AdmissionRequest) => AdmissionResult | undefined | Promise<AdmissionResult | undefined>

const allow: AdmissionResult = { allowed: true }
const deny = (message: string): AdmissionResult => ({ allowed: false, status: { message } })
const patched = (operations: readonly object[]): AdmissionResult =>
  operations.length === 0 ? allow : { allowed: true, patch: btoa(JSON.stringify(operations)), patchType: 'JSONPatch' }
const delayMs = 5_000

/** `agnhost webhook`: one admission webhook per path, each with a rule that tests can trigger. */
export async function admissionWebhook(context: ProcessContext, words: readonly string[]): Promise<number> {
  const flags = await readGoFlags(context, words, {
    'tls-cert-file': '',
    'tls-private-key-file': '',
    port: 443,
    'sidecar-image': '',
  })
  if (!flags) return 1
  const {
    port,
    'tls-cert-file': certificate,
    'tls-private-key-file': key,
    'sidecar-image': sidecarImage,
  } = flags.values
  const pair = goKeyPair(context, certificate, key)
  if (typeof pair === 'string') {
    await klog(context, 'config.go:33', pair, 'F')
    return 255
  }
  const rules: Readonly<Record<string, Rule>> = {
    '/always-allow-delay-5s': () =>
      context.sleep(delayMs).then(() => ({ allowed: true, status: { message: 'this webhook allows all requests' } })),
    '/always-deny': () => deny('this webhook denies all requests'),
    '/add-label': addLabel,
    '/pods': admitPods,
    '/pods/attach': admitAttach,
    '/mutating-pods': ({ object }) => {
      const missing =
        object?.metadata?.name === 'webhook-to-be-mutated' &&
        !has(object.spec?.initContainers, 'webhook-added-init-container')
      return patched(
        missing
          ? [
              {
                op: 'add',
                path: '/spec/initContainers',
                value: [{ image: 'webhook-added-image', name: 'webhook-added-init-container', resources: {} }],
              },
            ]
          : [],
      )
    },
    '/mutating-pods-sidecar': ({ object }) => {
      if (sidecarImage === '')
        return {
          allowed: false,
          status: { status: 'Failure', message: 'No image specified by the sidecar-image parameter', code: 500 },
        }
      const missing = !has(object?.spec?.containers, 'webhook-added-sidecar')
      return patched(
        missing
          ? [
              {
                op: 'add',
                path: '/spec/containers/-',
                value: { image: sidecarImage, name: 'webhook-added-sidecar', resources: {} },
              },
            ]
          : [],
      )
    },
    '/configmaps': (request) => admitData(request, 'configmap', 'key and value'),
    '/mutating-configmaps': mutateData,
    '/custom-resource': (request) => admitData(request, 'custom resource', 'data'),
    '/mutating-custom-resource': mutateData,
    '/crd': ({ object }) =>
      object?.metadata?.labels?.['webhook-e2e-test'] === 'webhook-disallow'
        ? deny('the crd contains unwanted label')
        : allow,
  }
  const routes = Object.fromEntries(Object.entries(rules).map(([path, rule]) => [path, reviewing(context, rule)]))
  const handler = goRoutes({ ...routes, '/readyz': () => goText('ok') })
  return (await goListen(context, port, handler, undefined, { certificateFor: () => pair })) ? untilKilled(context) : 1
}

/** A route that applies `rule` to an AdmissionReview and responds in the request's API version. */
function reviewing(context: ProcessContext, rule: Rule): GoRoute {
  return async ({ headers, body }) => {
    if (headers['content-type'] !== 'application/json') {
      await klog(context, 'main.go:107', `contentType=${headers['content-type'] ?? ''}, expect application/json`, 'E')
      return goText('')
    }
    const review = JSON.parse(new TextDecoder().decode(body)) as {
      readonly kind?: string
      readonly apiVersion?: string
      readonly request: AdmissionRequest
    }
    const { kind, apiVersion, request } = review
    if (kind !== 'AdmissionReview' || !/^admission\.k8s\.io\/v1(beta1)?$/.test(apiVersion ?? ''))
      return goError(`Unsupported group version kind: ${apiVersion}, Kind=${kind}`, 400)
    const result = await rule(request)
    return textResponse(
      200,
      JSON.stringify({
        kind,
        apiVersion,
        response: { ...result, allowed: result?.allowed ?? false, uid: request.uid },
      }),
      'application/json',
    )
  }
}

const has = (containers: readonly Named[] | undefined, name: string): boolean =>
  (containers ?? []).some((each) => each.name === name)

const addLabel: Rule = ({ object }) => {
  const labels = object?.metadata?.labels ?? {}
  if (labels['added-label'] === 'yes') return allow
  if (Object.keys(labels).length === 0)
    return patched([{ op: 'add', path: '/metadata/labels', value: { 'added-label': 'yes' } }])
  return patched([
    { op: 'added-label' in labels ? 'replace' : 'add', path: '/metadata/labels/added-label', value: 'yes' },
  ])
}

const admitPods: Rule = ({ object, resource }) => {
  if (resource.resource !== 'pods') return deny('expect resource to be {"" "v1" "pods"}')
  const marked = object?.metadata?.labels?.['webhook-e2e-test']
  // Never respond, so that tests can trigger the webhook timeout.
  if (marked === 'wait-forever') return new Promise(() => {})
  const reasons = marked === 'webhook-disallow' ? ['the pod contains unwanted label;'] : []
  for (const { name } of object?.spec?.containers ?? [])
    if (name.includes('webhook-disallow')) reasons.push('the pod contains unwanted container name;')
  return reasons.length > 0 ? deny(reasons.join(' ')) : allow
}

const admitAttach: Rule = ({ name, object }) =>
  name === 'to-be-attached-pod' && object?.stdin && object.container === 'container1'
    ? deny("attaching to pod 'to-be-attached-pod' is not allowed")
    : allow

function admitData({ operation, object, oldObject }: AdmissionRequest, what: string, part: string): AdmissionResult {
  const marked = (operation === 'DELETE' ? oldObject : object)?.data?.['webhook-e2e-test']
  const refuse = (reason: string): AdmissionResult => ({ allowed: false, status: { reason } })
  if (marked === 'webhook-disallow' && (operation === 'CREATE' || operation === 'UPDATE'))
    return refuse(`the ${what} contains unwanted ${part}`)
  if (marked === 'webhook-nondeletable' && operation === 'DELETE')
    return refuse(`the ${what} cannot be deleted because it contains unwanted key and value`)
  return allow
}

/** A two-stage mutation: stage 2 applies only to an object that stage 1 has already mutated. */
const mutateData: Rule = ({ object }) => {
  const stage = (number: number): AdmissionResult =>
    patched([{ op: 'add', path: `/data/mutation-stage-${number}`, value: 'yes' }])
  if (object?.data?.['mutation-stage-1'] === 'yes') return stage(2)
  return object?.data?.['mutation-start'] === 'yes' ? stage(1) : allow
}
