/** What to edit when a component cannot use an API server that works. */
import type { FailingCall } from '../../../../api/client/failing-calls.ts'
import { nearestName } from '../../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'
import { readFile } from '../facts/files.ts'
import { isField } from '../facts/file-fields.ts'
import { apiIdentityOf, kubeconfigOf } from '../facts/identity.ts'
import { isPlaced, type PlacedInstance } from '../facts/instances.ts'
import { flagsOf, kubeconfigPathOf, mountedFile, valueOf } from '../facts/settings.ts'
import { sourcesOf } from '../facts/sources.ts'
import { blameOn } from './exit-causes.ts'
import { code, type HealthContext } from './fault.ts'
import { findSetting, flagPlace, placesIn, suggestion, titleOf, wholeFile, type Blame } from './places.ts'

const pki = '/etc/kubernetes/pki'

/** Blames a flag that names another certificate or key than the one that kubeadm gave the other side. */
export function blameOtherFile(
  context: HealthContext,
  instance: PlacedInstance | undefined,
  flag: string,
  file: string,
): Blame | undefined {
  if (!instance || context.cluster.isByHand) return undefined
  const wanted = `${pki}/${file}`
  const paths = flagsOf(instance).filter(({ name }) => name === flag)
  const texts = paths.map(({ value }) => mountedFile(context.cluster, instance, value).text ?? '')
  if (texts.join().includes(readFile(instance.node, wanted)?.trim() ?? '')) return undefined
  return blameOn(flagPlace(context, instance, flag), prose`, but that flag must point to ${code(wanted)}.`, wanted)
}

function inKubeconfig(
  { cluster }: HealthContext,
  instance: PlacedInstance,
  why: Prose,
  ...fields: string[]
): Blame | undefined {
  const source = sourcesOf(cluster, instance).find(({ role }) => role === 'kubeconfig')
  if (!source) return undefined
  const [place] = placesIn(source, (field) => fields.some((name) => isField(field, name)))
  const lacks = prose`${titleOf(source)} has no ${code(fields[0] ?? '')}.`
  return blameOn(place, why) ?? { headline: lacks, suspects: [wholeFile(source)] }
}

const firstOf = ({ instances }: HealthContext, component: 'api-server' | 'controllers'): PlacedInstance | undefined =>
  instances[component].find(isPlaced)

function urlsOf(server: PlacedInstance): [byAddress: string, byName: string] {
  const port = valueOf(flagsOf(server), '--secure-port') ?? '6443'
  return [`https://${server.node.spec.address}:${port}`, `https://${server.name}:${port}`]
}

export function blameConnection(
  context: HealthContext,
  instance: PlacedInstance,
  { cause }: FailingCall,
): Blame | undefined {
  const server = firstOf(context, 'api-server')
  if (!cause || !server) return undefined
  if (cause.reason === 'untrusted' && cause.problem === 'unknown-authority')
    return (
      (instance.pod && !instance.manifest
        ? blameOtherFile(context, firstOf(context, 'controllers'), '--root-ca-file', 'ca.crt')
        : undefined) ??
      inKubeconfig(
        context,
        instance,
        ', but that is not the CA that signed the API server’s certificate.',
        'certificate-authority',
        'certificate-authority-data',
      )
    )
  const config = sourcesOf(context.cluster, instance).find(({ role }) => role === 'config')
  if (instance.component === 'kube-proxy' && config && !kubeconfigPathOf(context.cluster, instance)) {
    const lacks = prose`${titleOf(config)} has no ${code('clientConnection.kubeconfig')}`
    return {
      headline: prose`${lacks}, so kube-proxy calls the API server through a Service. That Service works only after kube-proxy has set up its rules.`,
      suspects: [wholeFile(config)],
    }
  }
  const [address] = urlsOf(server)
  const dialed = kubeconfigOf(context.cluster, instance)?.server
  // With several control planes, each one's components call its own API server.
  const urls = context.instances['api-server'].filter(isPlaced).flatMap(urlsOf)
  const isRight = [...urls, context.cluster.apiUrl].some((url) => url === dialed)
  if (isRight || (cause.reason === 'untrusted' && cause.problem !== 'name')) return undefined
  return inKubeconfig(context, instance, prose`, but the API server is at ${code(address)}.`, 'cluster.server')
}

/** Finds the setting that keeps the API server from authenticating the client. */
export function blameCredentials(context: HealthContext, instance: PlacedInstance): Blame | undefined {
  const config = kubeconfigOf(context.cluster, instance)
  if (config && Object.keys(config.user).length === 0) {
    const source = sourcesOf(context.cluster, instance).find(({ role }) => role === 'kubeconfig')
    const users = source ? placesIn(source, (field) => isField(field, 'users.name')).map(({ value }) => value) : []
    const advice = suggestion(nearestName(config.names?.user ?? '', users))
    return inKubeconfig(
      context,
      instance,
      prose`, but the file has no credentials for that user.${advice}`,
      'context.user',
    )
  }
  if (
    config &&
    !config.user.token &&
    !config.user.tokenFile &&
    !config.user['client-certificate'] &&
    !config.user['client-certificate-data']
  )
    return inKubeconfig(context, instance, '.', 'client-certificate-data')
  const server = firstOf(context, 'api-server')
  const token = apiIdentityOf(context.cluster, instance, [])?.token
  if (!server || !(token ?? instance.component === 'controllers')) return undefined
  const issuers = flagsOf(server).flatMap(({ name, value }) => (name === '--service-account-issuer' ? value : []))
  if (token && !issuers.includes(token.issuer)) {
    const why = prose`, but the pods’ tokens were issued by ${code(token.issuer)}.`
    return blameOn(flagPlace(context, server, '--service-account-issuer'), why, token.issuer)
  }
  return (
    blameOtherFile(context, server, '--service-account-key-file', 'sa.pub') ??
    blameOtherFile(context, server, '--service-account-signing-key-file', 'sa.key')
  )
}

/** Finds the component setting behind a Forbidden error that no role or binding can fix. */
export function blameAuthorizer(context: HealthContext, instance: PlacedInstance, user: string): Blame | undefined {
  const server = firstOf(context, 'api-server')
  const modes = server && valueOf(flagsOf(server), '--authorization-mode')?.split(',')
  const needed = user.startsWith('system:node:') ? 'Node' : 'RBAC'
  if (server && modes && !modes.includes(needed))
    return blameOn(
      findSetting(context, server, '--authorization-mode'),
      prose`, but the component gets its permissions from the ${code(needed)} authorizer, which is not in that list.`,
    )
  const own = { controllers: 'system:kube-controller-manager', scheduler: 'system:kube-scheduler' }
  const usual =
    instance.component === 'controllers' || instance.component === 'scheduler' ? own[instance.component] : undefined
  if (usual && user !== usual && Object.values(own).includes(user))
    return blameOn(
      findSetting(context, instance, '--kubeconfig'),
      prose`, so the component authenticates as another component, ${code(user)}.`,
    )
  const flag = '--use-service-account-credentials'
  if (instance.component === 'controllers' && user === usual && valueOf(flagsOf(instance), flag) !== 'true')
    return blameOn(
      flagPlace(context, instance, flag),
      ', so the controllers do not use their own service accounts and lack those accounts’ permissions.',
      'true',
    )
  const name = instance.component === 'kubelet' ? findSetting(context, instance, '--hostname-override') : undefined
  return name && needed === 'Node' && user !== `system:node:${name.value}`
    ? blameOn(name, prose`, but the kubelet’s certificate is for ${code(user)}.`)
    : undefined
}
