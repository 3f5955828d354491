import type { Secret } from '../../../api/generated/types.ts'
import { secretKind } from '../../../api/kinds/core/config/secret.ts'
import { isAlreadyExists } from '../../../api/machinery/status-error.ts'
import { parseDuration, parseTime, shortHumanDuration, durationError } from '../../../api/machinery/time.ts'
import { sha256 } from '../../../api/machinery/sha256.ts'
import { certificatesOf } from '../../../api/machinery/x509/certificate.ts'
import { endpointOf, loadKubeconfig, textOfData } from '../../../node/kubelet/config/credentials.ts'
import {
  bootstrapTokenSecret,
  defaultTokenGroup,
  defaultTokenUsages,
  randomToken,
  tokenPattern,
  tokenText,
} from '../bootstrap-token.ts'
import { adminConfPath, columns, type Run } from '../run.ts'
import { escapeControls } from '../../../kernel/terminal-text.ts'

const system = 'kube-system'
const dayMs = 24 * 3_600_000

export async function generateToken(run: Run): Promise<void> {
  await run.print(tokenText(randomToken(run.environment.host.kernel, run.context.random)))
}

export async function createToken(run: Run): Promise<void> {
  const [given] = run.flags.operands
  const match = given === undefined ? undefined : tokenPattern.exec(given)
  if (match === null)
    throw new Error(
      `the bootstrap token ${JSON.stringify(given)} was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"`,
    )
  const token = match
    ? { id: match[1]!, secret: match[2]! }
    : randomToken(run.environment.host.kernel, run.context.random)
  const ttl = run.text('ttl') ?? '24h0m0s'
  const problem = durationError(ttl)
  if (problem !== undefined) throw new Error(`invalid argument ${JSON.stringify(ttl)} for "--ttl" flag: ${problem}`)
  const lifeMs = parseDuration(ttl) ?? dayMs
  const groups = run.list('groups')
  const usages = run.list('usages')
  if (run.text('certificate-key') !== undefined && !run.isSet('print-join-command'))
    throw new Error('cannot use --certificate-key without --print-join-command')
  const secret = bootstrapTokenSecret({
    ...token,
    ...(lifeMs === 0 ? {} : { expiresAt: run.now + lifeMs }),
    description: run.text('description') ?? '',
    usages: usages.length > 0 ? usages : defaultTokenUsages,
    groups: groups.length > 0 ? groups : [defaultTokenGroup],
  })
  await run
    .client()
    .create(secretKind, secret, { fieldManager: 'kubeadm' })
    .catch((error: unknown) => {
      throw isAlreadyExists(error) ? new Error(`a token with id ${JSON.stringify(token.id)} already exists`) : error
    })
  run.report('A bootstrap token is a Secret in kube-system, with which a new node can join.')
  await run.print(
    run.isSet('print-join-command')
      ? joinCommand(run, tokenText(token), run.text('certificate-key'))
      : tokenText(token),
  )
}

/** The `kubeadm join` command line for a new node. */
export function joinCommand(run: Run, token: string, key?: string): string {
  const { server, cluster } = loadKubeconfig(run.context.files, run.text('kubeconfig') ?? adminConfPath)
  const { address, port } = endpointOf(server)
  const pins = certificatesOf(textOfData(cluster['certificate-authority-data'] as string) ?? '').map(
    (certificate) => `--discovery-token-ca-cert-hash ${publicKeyPin(certificate.publicKeyInfo)} `,
  )
  return `kubeadm join ${address}:${port} --token ${token} ${pins.join('')}${key === undefined ? '' : `--control-plane --certificate-key ${key}`}`
}

/** A CA's public key hash, as --discovery-token-ca-cert-hash takes it. */
export const publicKeyPin = (publicKeyInfo: Uint8Array): string => `sha256:${sha256(publicKeyInfo)}`

export async function listTokens(run: Run): Promise<void> {
  const { items } = await run
    .client()
    .list<Secret>(secretKind, { namespace: system, fieldSelector: 'type=bootstrap.kubernetes.io/token' })
  // Each token is printed as a separate table.
  for (const [index, secret] of items.entries())
    await run.print(
      ...columns([
        ...(index === 0 ? [['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS']] : []),
        rowOf(secret, run.now),
      ]),
    )
}

function rowOf({ data = {} }: Secret, now: number): string[] {
  const text = (key: string): string => atob(data[key] ?? '')
  const expiration = text('expiration')
  const usages = Object.keys(data)
    .filter((key) => key.startsWith('usage-bootstrap-') && text(key) === 'true')
    .map((key) => key.slice('usage-bootstrap-'.length))
    .sort()
  return [
    `${text('token-id')}.${text('token-secret')}`,
    (expiration === '' ? '<forever>' : shortHumanDuration(parseTime(expiration)! - now)).padEnd(9),
    expiration === '' ? '<never>' : expiration,
    (usages.join(',') || '<none>').padEnd(22),
    escapeControls(text('description') || '<none>').padEnd(56),
    text('auth-extra-groups') || '<none>',
  ]
}

export async function deleteTokens(run: Run): Promise<void> {
  const { operands } = run.flags
  const [whole, idOnly] = ['"\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"', '"\\\\A([a-z0-9]{6})\\\\z"']
  if (operands.length === 0)
    throw new Error(`missing argument; 'token delete' is missing token of form ${whole} or ${idOnly}`)
  const client = run.client()
  for (const given of operands) {
    const id = /^[a-z0-9]{6}$/.test(given) ? given : tokenPattern.exec(given)?.[1]
    if (id === undefined) throw new Error(`given token didn't match pattern ${whole} or ${idOnly}`)
    await client.delete(secretKind, `bootstrap-token-${id}`, system).catch((error: Error) => {
      throw new Error(`failed to delete bootstrap token ${JSON.stringify(id)}: ${error.message}`)
    })
    await run.print(`bootstrap token ${JSON.stringify(id)} deleted`)
  }
}
