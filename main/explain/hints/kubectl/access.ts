/** No connection, no identity, or no permission. */
import { Grants } from '../../../api/kinds/rbac/grants.ts'
import { nearestRule } from '../../../api/kinds/rbac/nearest-rule.ts'
import { prose } from '../../../text/marked-text.ts'
import { serviceAccountName, serviceAccountPrefix } from '../../../api/kinds/rbac/subjects.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import type { ServerAccess } from '../../../cli/common/config/kubeconfig.ts'
import { namesOf } from '../../../cli/common/config/access.ts'
import type { ClientRefusal } from '../../../control-plane/apiserver/pipeline/client-refusal.ts'
import { causeOf } from '../../../kernel/failure-cause.ts'
import { code, didYouMean, escaped, listOf, only, state, type Advice } from '../base/advice.ts'
import { nearPath } from '../base/missing-file.ts'
import { controlPlaneOf, isOnControlPlane, type Scene } from '../base/scene.ts'
import { useOf, withFlag } from '../../../api/machinery/flags/reading.ts'
import { notAllowedText } from '../manifest/refusal-texts.ts'
import { inNamespace } from './namespaces.ts'
import { globalValues, type KubectlRun } from './run.ts'
import { configOf } from './trial.ts'

const adminConfig = '/etc/kubernetes/admin.conf'

/** Explains a client that found no kubeconfig, and so tried `localhost:8080`. */
export function noKubeconfig(scene: Scene): Advice | undefined {
  const { env, files, machine, argv } = scene
  const variable = env.get('KUBECONFIG')
  const home = controlPlaneOf(scene)
  if (!isOnControlPlane(scene))
    return {
      ...state(
        prose`You are on ${code(machine)}, which has no kubeconfig. Run ${code(argv[0] ?? '')} on ${code(home)}`,
        argv,
      ),
      machine: home,
    }
  if (variable) {
    const near = nearPath(files, variable)
    return state(
      prose`${code('KUBECONFIG')} is set to ${code(variable)}, which does not exist. ${near ? didYouMean(near) : 'Correct the path, or unset the variable'}`,
      near ? ['export', `KUBECONFIG=${near}`] : ['unset', 'KUBECONFIG'],
    )
  }
  if (!files.kindOf(adminConfig))
    return state(prose`${code(machine)} has no kubeconfig yet. Run ${code('kubeadm init')}, which writes one`)
  return state(
    prose`${code('~/.kube/config')} does not exist. Use the administrator's kubeconfig, ${code(adminConfig)}`,
    ['export', `KUBECONFIG=${adminConfig}`],
  )
}

export function noConnection(run: KubectlRun, access: ServerAccess): Advice | undefined {
  const [file] = access.files ?? []
  if (!file) return useOf(run, 'server') ? undefined : noKubeconfig(run)
  const config = configOf(run).config(globalValues(run))
  const contexts = namesOf(config.contexts)
  if (!access.contextName && contexts.length > 0) {
    const sole = only(contexts)
    return state(
      prose`${code(file)} has no current context. Choose ${listOf(contexts, 'or')}`,
      sole && !useOf(run, 'kubeconfig') ? ['kubectl', 'config', 'use-context', sole] : undefined,
    )
  }
  const cluster = config.contexts?.find(({ name }) => name === access.contextName)?.context.cluster ?? ''
  if (!namesOf(config.clusters).includes(cluster) && !useOf(run, 'server')) {
    const problem = cluster
      ? prose`refers to cluster ${code(cluster)}, which is not in ${code(file)}`
      : 'does not name a cluster'
    return state(
      prose`Context ${code(access.contextName)} ${problem}. Correct it with ${code('kubectl config set-context')}`,
    )
  }
  const { hostname, port } = new URL(access.server)
  const isOurs = run.cluster.machines.some(
    ({ name, address, isControlPlane }) =>
      isControlPlane && [name, address, 'localhost', '127.0.0.1'].includes(hostname),
  )
  if ((isOurs && port === '6443') || access.server === run.apiUrl) {
    if (causeOf(run.client?.error)?.reason !== 'refused') return undefined
    return state(
      prose`The address is right, but no API server is listening there. To check its container, run ${code('crictl ps -a --name kube-apiserver')} on ${code(controlPlaneOf(run))}`,
    )
  }
  if (port === '6443' && !/^[\d.]+$/.test(hostname)) return undefined
  const source = useOf(run, 'server') ? code('--server') : prose`Context ${code(access.contextName)} in ${code(file)}`
  return state(
    prose`${source} points to ${code(access.server)}, which is not the API server's address. Use ${code(run.apiUrl)}`,
  )
}

/** Corrects `--as` with a ServiceAccount's name in the wrong form, or with one that does not exist. */
export function wrongAccount(run: KubectlRun): Advice | undefined {
  const user = useOf(run, 'as')?.value ?? ''
  const accounts = run.cluster.snapshot
    .list('ServiceAccount')
    .map(({ metadata: { namespace = '', name } }) => ({ namespace, name, user: serviceAccountName(namespace, name) }))
  if (user === '' || accounts.some((each) => each.user === user)) return undefined
  const bindings = [...run.cluster.snapshot.list('RoleBinding'), ...run.cluster.snapshot.list('ClusterRoleBinding')]
  if (bindings.some(({ subjects }) => subjects?.some(({ kind, name }) => kind === 'User' && name === user)))
    return undefined
  const parts = user.split(/[:/]/)
  const named = accounts.filter(({ name }) => name === parts.at(-1))
  const meant = only(named.filter(({ namespace }) => parts.includes(namespace))) ?? only(named)
  const users = user.startsWith(serviceAccountPrefix) ? accounts.map((each) => each.user) : []
  const account = meant?.user ?? only(nearestNames(user, users))
  return account && !run.isDestructive
    ? state(
        prose`${code(user)} is not the user name of a ServiceAccount. ${didYouMean(account)}`,
        withFlag(run, 'as', account),
      )
    : undefined
}

export function forbidden(run: KubectlRun, { record }: ClientRefusal): Advice | undefined {
  const { cluster } = run
  const request = record.attributes
  if (!request) return undefined
  const { user, namespace } = request
  const bindings = [...cluster.snapshot.list('RoleBinding'), ...cluster.snapshot.list('ClusterRoleBinding')]
  const grants = new Grants(
    bindings,
    (home, name) => cluster.snapshot.get(home ? 'Role' : 'ClusterRole', name, home)?.rules,
  )
  const problem = notAllowedText(user.name, request)
  const homes = [...grants.of(user)].filter(
    (grant) => grant.namespace && grants.allowingRule(grant, { ...request, namespace: grant.namespace }),
  )
  const home = only([...new Set(homes.map((grant) => grant.namespace))])
  if (home && namespace && !run.isDestructive && !useOf(run, 'namespace'))
    return inNamespace(run, prose`${problem}, but is allowed to in ${code(home)}`, home)
  const nearby = nearestRule(grants, user, request)?.sentence
  const binding = namespace ? 'RoleBinding or ClusterRoleBinding' : 'ClusterRoleBinding'
  return (
    wrongAccount(run) ?? state(prose`${problem}. ${nearby ? escaped(nearby) : `No ${binding} grants that permission`}`)
  )
}

export function unauthenticated(run: KubectlRun): Advice {
  const source = useOf(run, 'token') ? code('--token') : prose`context ${code(run.access?.contextName ?? '')}`
  const contexts = namesOf(configOf(run).config(globalValues(run)).contexts).filter(
    (name) => name !== run.access?.contextName,
  )
  const remedy =
    contexts.length > 0 && !useOf(run, 'token')
      ? prose`Correct them, or switch to context ${listOf(contexts, 'or', 3)}`
      : 'Check that they are correct and have not expired'
  return state(prose`The API server does not accept the credentials from ${source}. ${remedy}`)
}
