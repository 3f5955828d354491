import { mistakeOf } from '../../../cli/common/mistake.ts'
import { etcdctlTree } from '../../../cli/etcdctl/command-tree.ts'
import { RpcError } from '../../../cli/etcdctl/connection.ts'
import { code, listOf, state, syntax, type Advice } from '../base/advice.ts'
import { missingFile } from '../base/missing-file.ts'
import { controlPlaneOf, isOnControlPlane, type Scene } from '../base/scene.ts'
import { read, useOf, withFlag, type Reading } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'
import { syntaxAdvice } from '../syntax/unchecked.ts'

/** gRPC's code for a call that got no answer in time. */
const deadlineExceeded = 4
const pki = '/etc/kubernetes/pki/etcd'

/** Finds the file for each of etcdctl's TLS flags, from etcd's own flags. */
function credentials({ cluster, machine }: Scene): Readonly<Record<string, string>> {
  const words = cluster.snapshot.get('Pod', `etcd-${machine}`, 'kube-system')?.spec?.containers[0]?.command ?? []
  const file = (flag: string, usual: string): string =>
    words.find((word) => word.startsWith(`--${flag}=`))?.split('=')[1] ?? `${pki}/${usual}`
  return {
    cacert: file('trusted-ca-file', 'ca.crt'),
    cert: file('cert-file', 'server.crt'),
    key: file('key-file', 'server.key'),
  }
}

function unreachable(scene: Scene, reading: Reading): Advice | undefined {
  const { env, machine, files } = scene
  const given = (name: string): string | undefined =>
    useOf(reading, name)?.value ?? env.get(`ETCDCTL_${name.toUpperCase()}`)
  const endpoints = given('endpoints') ?? ''
  if (!isOnControlPlane(scene) && /^$|localhost|127\.0\.0\.1/.test(endpoints))
    return state(
      prose`You are on ${code(machine)}, but etcd and its certificates are on ${code(controlPlaneOf(scene))}. Run the command there`,
    )
  const wanted = credentials(scene)
  if (!Object.values(wanted).every((path) => files.kindOf(path))) return undefined
  const withFiles = (names: readonly string[]): readonly string[] =>
    names.reduce((argv, name) => withFlag(read(etcdctlTree, argv), name, wanted[name] ?? ''), scene.argv)
  const missing = Object.keys(wanted).filter((name) => !given(name))
  if (missing.length > 0)
    return state(
      prose`etcd accepts only clients that use TLS with a certificate. Add ${listOf(missing.map((name) => `--${name}`))}, using the files in ${code(pki)}`,
      withFiles(missing),
    )
  if (endpoints.startsWith('http://') || /:(?:2380|6443)\b/.test(endpoints)) {
    const address = endpoints.replace('http://', 'https://').replace(/:\d+/, ':2379')
    return state(
      prose`etcd does not serve clients at ${code(endpoints)}. Use ${code(address)}`,
      withFlag(reading, 'endpoints', address),
    )
  }
  const isClusters = (name: string): boolean =>
    /^\/etc\/kubernetes\/pki\/(?!etcd\/|apiserver-etcd-client)/.test(given(name) ?? '')
  const foreign = Object.keys(wanted).filter(isClusters)
  return foreign.length > 0
    ? state(
        prose`etcd has its own certificate authority, separate from the cluster's. For ${listOf(foreign.map((name) => `--${name}`))}, use the files in ${code(pki)}`,
        withFiles(foreign),
      )
    : undefined
}

function mismatchedKey(scene: Scene, reading: Reading): Advice {
  const problem = prose`${code('--cert')} and ${code('--key')} must name a certificate and its key, but these files do not match`
  const wanted = Object.entries(credentials(scene))
  if (!wanted.every(([, path]) => scene.files.kindOf(path))) return syntax(problem)
  const argv = wanted.reduce((words, [name, path]) => withFlag(read(etcdctlTree, words), name, path), reading.argv)
  return state(
    prose`${problem}. Use a matching pair from ${code(pki)}, and give the CA's certificate with ${code('--cacert')}`,
    argv,
  )
}

export function etcdctlAdvice(scene: Scene): Advice | undefined {
  const reading = read(etcdctlTree, scene.argv)
  const [moved, file] = reading.args.map(({ text }) => text)
  if (reading.command.name === 'snapshot' && (moved === 'restore' || moved === 'status')) {
    const local = reading.flags.filter(({ flag }) => !flag || flag.name === 'write-out').map(({ index }) => index)
    const kept = scene.argv.filter(
      (_, index) =>
        local.includes(index) ||
        reading.args.slice(1).some((word) => word.index === index) ||
        (local.includes(index - 1) && /^(?:-w|--write-out)$/.test(scene.argv[index - 1] ?? '')),
    )
    return syntax(
      prose`${code(`snapshot ${moved}`)} is not a command of ${code('etcdctl')}, because it works only on the file. Use ${code('etcdutl')} instead`,
      file ? ['etcdutl', 'snapshot', moved, ...kept] : undefined,
    )
  }
  const error = scene.client?.error
  const mistake = mistakeOf(error)
  if (mistake?.reason === 'missing-file') return missingFile(scene, mistake.path)
  if (mistake?.reason === 'key-mismatch') return mismatchedKey(scene, reading)
  const isUnreachable =
    (error instanceof RpcError && error.code === deadlineExceeded) ||
    mistake?.reason === 'missing-flag' ||
    reading.name.startsWith('etcdctl endpoint')
  const usage =
    mistake?.reason === 'arguments'
      ? syntax(prose`${code(reading.name)} takes exactly one argument. Give it the path of the file to write`)
      : undefined
  return syntaxAdvice(reading) ?? usage ?? (isUnreachable ? unreachable(scene, reading) : undefined)
}
