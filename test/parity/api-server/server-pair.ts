/** Sends each request to the real kube-apiserver and to Orrery's, and collects the differences. */
import { Agent, request } from 'node:https'
import { text as readText } from 'node:stream/consumers'
import { isObject, type JsonObject } from '../../../main/api/machinery/json-value.ts'
import { startServer } from '../../../main/control-plane/apiserver/testing/start-server.ts'
import { startRealControlPlane } from '../../support/real-control-plane.ts'
import { kindOf, type Manifest } from './manifests.ts'

interface Response {
  readonly code: number
  readonly body: JsonObject
  readonly warnings: readonly string[]
}

export interface ServerPair {
  /** Returns the real server's status code. `contentType` is without `application/`. */
  send(method: string, path: string, body?: object, contentType?: string): Promise<number>
  /** Lets virtual time pass in Orrery's server. */
  settle(): Promise<unknown>
  /** The differences since the last call, each with its request. */
  takeDifferences(): string[]
  stop(): Promise<void>
}

export function collectionOf(manifest: Manifest): string {
  const { group, plural, namespaced } = kindOf(manifest)
  return `/${group ? 'apis' : 'api'}/${manifest.apiVersion}${namespaced ? '/namespaces/default' : ''}/${plural}`
}

/** Gates that are on in 1.35, the oldest release that Orrery has, and off in the real server's 1.34. */
const gates = [
  'ContainerRestartRules',
  'DeploymentReplicaSetTerminatingReplicas',
  'EnvFiles',
  'HostnameOverride',
  'HPAConfigurableTolerance',
  'ImageVolume',
]

/** What varies between servers, and wording that changed in 1.35. */
const masks: readonly (readonly [RegExp, string])[] = [
  [/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, 'UID'],
  [/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME'],
  [/kube-api-access-\w{5}/g, 'kube-api-access'],
  // Go's rendering of a struct, or of the difference between two.
  [/ value: (?:[[{].*[\]}]|null)(: |$)/s, ' value: STRUCT$1'],
  [/\n.*/s, ''],
  [/(must be no more than \d+) characters/g, '$1 bytes'],
  [/a (qualified name|valid label key) must consist/g, 'a key must consist'],
  [/, "Lt", "Gt"$/, ''],
  [/(maxReplicas: ).*greater than (or equal to 1|0)$/, '$1not positive'],
]

/** Errors that 1.35 added or dropped. Requests that get one are not compared. */
const changedRule = /initContainers\[\d+\]\.restartPolicy: Required value|csi\.driver: Invalid value: ""/

const masked = (text: string): string => masks.reduce((result, [from, to]) => result.replace(from, to), text)

function leavesOf(value: unknown, path: string): string[] {
  const entries = Object.entries(isObject(value) || Array.isArray(value) ? value : {}).filter(
    // Go writes null for some unset fields, which clients read as absent.
    ([key, child]) => child != null && key !== 'resourceVersion' && key !== 'managedFields',
  )
  if (entries.length === 0) return [`${path}=${isObject(value) ? '{}' : JSON.stringify(value)}`]
  return entries.flatMap(([key, child]) => leavesOf(child, `${path}.${key}`))
}

/** The code, and the warnings with either the errors or each field of the defaulted object. Order is ignored. */
function factsOf({ code, body, warnings }: Response): Set<string> {
  const causes = (body.details as { causes?: JsonObject[] } | undefined)?.causes
  const errors = causes?.map(({ field, message }) => `${field as string}: ${message as string}`)
  const facts = code < 300 ? leavesOf(body, '') : (errors ?? [body.message as string])
  return new Set([`code ${code}`, ...facts, ...warnings].map(masked))
}

/** Orrery joins its Warning headers, and adds notes about what it does not simulate. */
const warningsOf = (header: string | undefined): string[] =>
  (header?.match(/299 - "(?:[^"\\]|\\.)*"/g) ?? []).filter((warning) => !warning.includes('not simulated'))

export async function startServerPair(): Promise<ServerPair> {
  const real = await startRealControlPlane({
    apiserverFlags: ['--allow-privileged', `--feature-gates=${gates.map((gate) => `${gate}=true`).join()}`],
  })
  const orrery = await startServer({ version: 'v1.35.6' })
  const agent = new Agent({ keepAlive: true, ...real.credentials })
  let differences: string[] = []

  const callReal = (method: string, path: string, body: Buffer, headers: Record<string, string>): Promise<Response> =>
    new Promise((resolve, reject) => {
      const sent = request(real.server + path, { method, headers, agent }, (response) => {
        const [code, warnings] = [response.statusCode!, warningsOf(response.headers.warning)]
        // A group that is not served yet answers in plain text.
        const isJson = response.headers['content-type']?.includes('json')
        readText(response)
          .then((text) =>
            resolve({ code, warnings, body: isJson ? (JSON.parse(text) as JsonObject) : { message: text } }),
          )
          .catch(reject)
      })
      sent.on('error', reject).end(body)
    })

  async function send(method: string, path: string, body?: object, contentType = 'json'): Promise<number> {
    const bytes = Buffer.from(body ? JSON.stringify(body) : '')
    const headers = { 'content-type': `application/${contentType}`, accept: 'application/json', 'user-agent': 'test' }
    const [expected, actual] = await Promise.all([
      callReal(method, path, bytes, headers),
      orrery.call(method, path, bytes, headers),
    ])
    const theirs = factsOf(expected)
    const ours = factsOf({
      code: actual.status,
      body: actual.json as JsonObject,
      warnings: warningsOf(actual.headers.warning),
    })
    const only = (name: string, facts: Set<string>, other: Set<string>): string[] =>
      [...facts].flatMap((fact) => (other.has(fact) ? [] : `  ${name}: ${fact}`)).slice(0, 4)
    const lines = [...only('real', theirs, ours), ...only('Orrery', ours, theirs)]
    if (lines.length > 0 && ![...ours, ...theirs].some((fact) => changedRule.test(fact)))
      differences.push([`${method} ${path} ${bytes.toString()}`, ...lines].join('\n'))
    return expected.code
  }

  await send('POST', '/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } })
  return {
    send,
    settle: () => orrery.run(100),
    takeDifferences() {
      const taken = differences
      differences = []
      return taken
    },
    async stop() {
      agent.destroy()
      await real.stop()
    },
  }
}
