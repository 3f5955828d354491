import { p256 } from '../../api/machinery/x509/ecdsa.ts'
import { extendedUse, selfSigned } from '../../api/machinery/x509/issue.ts'
import { issueFiles, newSerial } from '../../api/machinery/x509/issue-files.ts'
import { generateKey } from '../../api/machinery/x509/keys.ts'
import { parseIp } from '../../api/machinery/ip.ts'
import { callApi, inClusterConfig } from '../../programs/kubernetes/in-cluster.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { flagsWithDefaults } from '../shared/flags.ts'

const validMs = 100 * 365 * 24 * 3_600_000
const flags = {
  host: '',
  'secret-name': '',
  namespace: '',
  'cert-name': 'cert',
  'key-name': 'key',
  'webhook-name': '',
  'apiservice-name': '',
  'patch-validating': true,
  'patch-mutating': true,
  'patch-failure-policy': '',
  'log-level': 'info',
  'log-format': 'json',
  kubeconfig: '',
} as const
type Values = { readonly [name in keyof typeof flags]: (typeof flags)[name] extends boolean ? boolean : string }

interface ClientConfig {
  caBundle?: string
}

/** A fatal error, logged in the format of logrus's Fatal. */
class Fatal extends Error {
  override readonly cause: string | undefined
  constructor(message: string, cause?: string) {
    super(message)
    this.cause = cause
  }
}

/**
 * kube-webhook-certgen, which many charts run in install hooks. `create` stores a webhook serving certificate in a
 * Secret, and `patch` sets the caBundle of the webhook configuration.
 */
export const certgen: Program = async (context) => {
  const read = await flagsWithDefaults(context, flags)
  if (!read) return 1
  const [command] = read.operands
  const values = read.values as Values
  const wanted =
    command === 'create' ? (['host', 'secret-name', 'namespace'] as const) : (['secret-name', 'namespace'] as const)
  const missing = wanted.filter((name) => values[name] === '').map((name) => `"${name}"`)
  if (command !== 'create' && command !== 'patch')
    return printError(context, `unknown command ${JSON.stringify(command ?? '')} for "kube-webhook-certgen"`)
  if (missing.length > 0) return printError(context, `required flag(s) ${missing.join(', ')} not set`)
  try {
    await (command === 'create' ? create(context, values) : patch(context, values))
    return 0
  } catch (error) {
    if (!(error instanceof Fatal)) throw error
    await log(context, error.message, 'fatal', error.cause)
    return 1
  }
}

async function printError(context: ProcessContext, text: string): Promise<number> {
  await context.stderr.write(`Error: ${text}\n`)
  return 1
}

const log = (context: ProcessContext, msg: string, level = 'info', err?: string): Promise<void> =>
  context.stdout.write(
    `${JSON.stringify({ ...(err === undefined ? {} : { err }), level, msg, time: new Date(context.clock.now()).toISOString().replace(/\.\d+/, '') })}\n`,
  )

async function create(context: ProcessContext, values: Values): Promise<void> {
  if ((await authorityIn(context, values)) !== undefined) return log(context, 'secret already exists')
  await log(context, 'creating new secret')
  const { authority, certificate, key } = makeCertificates(context, values.host.split(','))
  const data = { ca: btoa(authority), [values['cert-name']]: btoa(certificate), [values['key-name']]: btoa(key) }
  await call(
    context,
    'POST',
    `/api/v1/namespaces/${values.namespace}/secrets`,
    { metadata: { name: values['secret-name'] }, data },
    'failed creating secret',
  )
}

async function patch(context: ProcessContext, values: Values): Promise<void> {
  const name = values['webhook-name']
  const policy = values['patch-failure-policy']
  if (!values['patch-mutating'] && !values['patch-validating'] && values['apiservice-name'] === '')
    throw new Fatal(
      'patch-validating=false, patch-mutating=false. You must patch at least one kind of webhook, otherwise this command is a no-op',
    )
  if (!['', 'Ignore', 'Fail'].includes(policy)) throw new Fatal(`patch-failure-policy ${policy} is not valid`)
  const caBundle = await authorityIn(context, values)
  if (caBundle === undefined) throw new Fatal(`no secret with '${values['secret-name']}' in '${values.namespace}'`)
  if (values['apiservice-name'] !== '') {
    await log(context, `patching APIService ${JSON.stringify(values['apiservice-name'])}`)
    await change(
      context,
      `/apis/apiregistration.k8s.io/v1/apiservices/${values['apiservice-name']}`,
      'APIService',
      ({ spec }) => Object.assign(spec as object, { caBundle, insecureSkipTLSVerify: false }),
    )
  }
  if (name === '') return
  await log(
    context,
    `patching webhook configurations '${name}' mutating=${values['patch-mutating']}, validating=${values['patch-validating']}, failurePolicy=${policy === 'Fail' ? policy : ''}`,
  )
  for (const kind of ['validating', 'mutating'] as const) {
    if (!values[`patch-${kind}`]) continue
    await change(
      context,
      `/apis/admissionregistration.k8s.io/v1/${kind}webhookconfigurations/${name}`,
      `${kind} webhook`,
      ({ webhooks }) => {
        for (const webhook of (webhooks ?? []) as { clientConfig: ClientConfig; failurePolicy?: string }[]) {
          webhook.clientConfig.caBundle = caBundle
          if (policy === 'Fail') webhook.failurePolicy = policy
        }
      },
    )
  }
  await log(context, 'Patched hook(s)')
}

async function change(
  context: ProcessContext,
  path: string,
  what: string,
  edit: (object: Record<string, unknown>) => void,
): Promise<void> {
  const object = await call(context, 'GET', path, undefined, `failed getting ${what}`)
  edit(object!)
  await call(context, 'PUT', path, object, `failed patching ${what}`)
}

/** The Secret's CA certificate in base64, or undefined if the Secret does not exist. */
async function authorityIn(
  context: ProcessContext,
  { namespace, 'secret-name': name }: Values,
): Promise<string | undefined> {
  const secret = await call(
    context,
    'GET',
    `/api/v1/namespaces/${namespace}/secrets/${name}`,
    undefined,
    'error getting secret',
    true,
  )
  if (!secret) return undefined
  const authority = (secret['data'] as Readonly<Record<string, string>> | undefined)?.['ca']
  if (authority === undefined) throw new Fatal("got secret, but it did not contain a 'ca' key")
  return authority
}

async function call(
  context: ProcessContext,
  method: string,
  path: string,
  body: object | undefined,
  otherwise: string,
  mayBeMissing = false,
): Promise<Record<string, unknown> | undefined> {
  const config = inClusterConfig(context)
  if (typeof config === 'string') throw new Fatal('error building kubernetes config', config)
  const reply = await callApi(context, config, method, path, body)
  if (!reply.ok) throw new Fatal(otherwise, reply.error)
  if (reply.status < 300) return JSON.parse(reply.text) as Record<string, unknown>
  const message = (JSON.parse(reply.text) as { readonly message: string }).message
  if (reply.status !== 404 || !mayBeMissing) throw new Fatal(otherwise, message)
  await log(context, 'no secret found', 'info', message)
  return undefined
}

function makeCertificates(
  { random, clock }: ProcessContext,
  hosts: readonly string[],
): { readonly authority: string; readonly certificate: string; readonly key: string } {
  const notBefore = clock.now() - 5 * 60_000
  const subject = [{ type: 'O', value: 'nil1' }]
  const key = generateKey(random, { curve: p256 })
  const isAddress = (host: string): boolean => parseIp(host) !== undefined
  const names = { dnsNames: hosts.filter((host) => !isAddress(host)), ipAddresses: hosts.filter(isAddress) }
  return {
    authority: selfSigned(key, { subject, serial: newSerial(random), now: notBefore, validMs, isAuthority: true }),
    ...issueFiles({ certificate: { subject, notBefore, notAfter: notBefore + validMs }, key }, random, notBefore, {
      subject: [{ type: 'O', value: 'nil2' }],
      uses: [extendedUse.server],
      names,
      validMs,
    }),
  }
}
