/** References inside a pod that the API server does not check: to variables, mounted paths, Services and the token. */
import type { Suspect } from '../../../preload/contract/finding.ts'
import { isNear, nearestName } from '../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../text/marked-text.ts'
import { code } from './diagnosis.ts'
import { containersOf, type PlacedContainer } from './pod-settings.ts'
import { commandInputs, variablesOf } from './rules/container-inputs.ts'
import type { PodContainer } from './rules/container-subject.ts'
import { didYouMean } from './rules/advice.ts'
import type { Snapshot, Stored } from './snapshot.ts'
import { fieldOf, podField } from './suspects.ts'
import { runsPlaceholder } from './placeholders.ts'

type Pod = Stored<'Pod'>

export interface Mismatch {
  readonly reason: string
  readonly cause: Prose
  readonly suspects: readonly Suspect[]
  readonly fix: Prose
  /** It has a near miss, so it is a mistake even if nothing is known to fail. */
  readonly isTypo: boolean
  readonly isConflict?: boolean
}

/** Variables that the database clients read by themselves. */
const clientVariables = ['REDISCLI_AUTH', 'PGPASSWORD', 'PGHOST', 'PGUSER', 'PGDATABASE', 'MYSQL_PWD', 'MYSQL_HOST']
/** Variables that a shell, the runtime or the kubelet sets. */
const givenVariables =
  /^(HOME|HOSTNAME|PATH|PWD|OLDPWD|RANDOM|SECONDS|USER|UID|SHELL|IFS|PPID|LINENO|REPLY|BASH.*|OPT.*)$|_(SERVICE_|PORT($|_)|VERSION$)/
const tokenFolder = '/var/run/secrets/kubernetes.io/serviceaccount'

const subjectOf = (object: Pod, { container: spec, path }: PlacedContainer, snapshot: Snapshot): PodContainer => ({
  object,
  snapshot,
  spec,
  path,
})

function variableMismatches(pod: Pod, placed: PlacedContainer, snapshot: Snapshot): Mismatch[] {
  const { container, path } = placed
  const words = commandInputs(subjectOf(pod, placed, snapshot))
  const script = words.map(({ text }) => text).join('\n')
  const own = (container.env ?? []).map(({ name }) => name)
  const defined = variablesOf(subjectOf(pod, placed, snapshot)).map(({ name }) => name)
  const isSet = (name: string): boolean =>
    defined.includes(name) || givenVariables.test(name) || new RegExp(`(?<![$({\\w])${name}(?!\\w)`).test(script)
  const values = (container.env ?? []).map(({ value = '' }, index) => ({
    text: value,
    suspect: (shown: string) => podField(pod, [...path, 'env', index, 'value'], snapshot, shown),
  }))
  // `${NAME:-default}` and `$$(NAME)` do not need the variable.
  const uses = [...words, ...values].flatMap((word) =>
    [...word.text.matchAll(/(?<!\$)\$(?:\(([A-Z][A-Z\d_]+)\)|\{([A-Z][A-Z\d_]+)\}|([A-Z][A-Z\d_]+))/g)].map(
      ([use, ...names]) => ({ word, use, name: names.find(Boolean) ?? '' }),
    ),
  )
  const unused = own.filter((name) => !uses.some((use) => use.name === name))
  const nameField = (name: string): Suspect => podField(pod, [...path, 'env', own.indexOf(name), 'name'], snapshot)
  const title = prose`Container ${code(container.name)}`
  // A file that the script sources can set any variable.
  const isSourcing = /(^|[;&\n])\s*(\.|source) \S/.test(script)
  const unset = uses
    .filter(({ name }) => !isSourcing || nearestName(name, unused))
    // A placeholder lacks the variables of its image, and awk has its own.
    .filter(({ name }) => !isSet(name) && !(/^N[FR]$/.test(name) && script.includes('awk')))
    .filter(({ name }) => !runsPlaceholder(pod, snapshot, [container]) || nearestName(name, unused))
    .map(({ word, use, name }): Mismatch => {
      const near = nearestName(name, defined)
      const sources = container.envFrom?.length ? 'envFrom' : 'env'
      const ends = near && unused.includes(near) ? [nameField(near), word.suspect(use)] : [word.suspect(use)]
      return {
        reason: 'Variable not set',
        cause: prose`${title} uses ${code(use)}, but that variable is not set.${didYouMean(near)}`,
        suspects: near ? ends : [{ ...podField(pod, [...path, sources], snapshot), value: undefined }],
        fix: near
          ? 'Use the same variable name in both places'
          : prose`Set the variable ${code(name)} in the container`,
        isTypo: near !== undefined,
      }
    })
  const misspelled = unused.flatMap((name): Mismatch[] => {
    const near = clientVariables.includes(name) ? undefined : nearestName(name, clientVariables)
    if (!near || own.includes(near) || near.length !== name.length) return []
    const cause = prose`${title} sets the variable ${code(name)}, but the database client reads ${code(near)}.`
    return [
      {
        reason: 'Variable not set',
        cause,
        suspects: [nameField(name)],
        fix: prose`Rename the variable to ${code(near)}`,
        isTypo: false,
      },
    ]
  })
  return [...unset, ...misspelled]
}

function pathMismatches(pod: Pod, placed: PlacedContainer, snapshot: Snapshot): Mismatch[] {
  const { container, path } = placed
  const mounts = (container.volumeMounts ?? []).map(({ mountPath }) => mountPath.replace(/\/$/, ''))
  const isMounted = (file: string): boolean => mounts.some((mount) => file === mount || file.startsWith(`${mount}/`))
  const files = commandInputs(subjectOf(pod, placed, snapshot)).flatMap((word) =>
    [...word.text.matchAll(/(?<![\w/:.$)}-])(?:\/[\w.-]+)+/g)].map(([file]) => ({ word, file })),
  )
  const title = prose`Container ${code(container.name)}`
  const others = containersOf(pod).flatMap((each) =>
    each.container === container ? [] : (each.container.volumeMounts ?? []),
  )
  return files
    .filter(({ file }) => !isMounted(file))
    .flatMap(({ word, file }): Mismatch[] => {
      if (file.startsWith(tokenFolder)) return tokenMismatch(pod, title, snapshot)
      const folder = (mount: string): string => file.split('/').slice(0, mount.split('/').length).join('/')
      const isUnused = (mount: string): boolean => !files.some((each) => each.file.startsWith(mount))
      const index = mounts.findIndex((mount) => isNear(folder(mount), mount) && isUnused(mount))
      const reason = 'Path not mounted'
      if (index >= 0) {
        const [mount = ''] = mounts.slice(index)
        const ends = [podField(pod, [...path, 'volumeMounts', index, 'mountPath'], snapshot), word.suspect(file)]
        const isShared = others.some(({ mountPath }) => mountPath === mount)
        const cause = prose`${title} uses the path ${code(folder(mount))}, but its volume is mounted at ${code(mount)}.`
        return [
          {
            reason,
            cause,
            suspects: isShared ? ends.toReversed() : ends,
            fix: 'Use the same path in the command and in the volume mount',
            isTypo: true,
          },
        ]
      }
      const shared = others.find(({ mountPath }) => folder(mountPath) === mountPath && mountPath !== '/tmp')
      const hasSucceeded = pod.status?.initContainerStatuses?.some(
        ({ name, state }) => name === container.name && state?.terminated?.exitCode === 0,
      )
      if (!shared || hasSucceeded) return []
      return [
        {
          reason,
          cause: prose`${title} uses the path ${code(shared.mountPath)}, but does not mount volume ${code(shared.name)} there. Only other containers of the pod do.`,
          suspects: [{ ...podField(pod, [...path, 'volumeMounts'], snapshot), value: undefined }],
          fix: prose`Mount volume ${code(shared.name)} at ${code(shared.mountPath)} in container ${code(container.name)} too`,
          isTypo: false,
        },
      ]
    })
}

const schemes = ['http', 'https']

/** `scheme://host`, or `host:port` as a whole value or a flag's. The host may have a namespace. */
const addresses =
  /(?:\b([a-z]+):\/\/|(?<=^|=)(?=[a-z\d.-]+:\d{2,5}$))([a-z][a-z\d-]+)(?:\.([a-z\d-]+)(?:\.svc(?:\.cluster\.local)?)?)?(?![\w.$@{-])/g

function similarScheme(scheme: string): string | undefined {
  if (schemes.includes(scheme)) return undefined
  return schemes.find((each) => each.length === scheme.length && isNear(each, scheme))
}

/** Finds addresses in the command or in a variable that have a typo in their scheme or Service name. */
function urlMismatches(pod: Pod, placed: PlacedContainer, snapshot: Snapshot): Mismatch[] {
  const subject = subjectOf(pod, placed, snapshot)
  const inputs = [...commandInputs(subject), ...variablesOf(subject).flatMap(({ value }) => value ?? [])]
  return inputs
    .filter(({ isSecret }) => !isSecret)
    .flatMap((input) => [...input.text.matchAll(addresses)].map((match) => ({ input, match })))
    .flatMap(({ input, match: [url, scheme = '', host = '', namespace = pod.metadata.namespace] }): Mismatch[] => {
      const services = snapshot.names('Service', namespace)
      const isKnown = services.includes(host)
      const [found, near] = isKnown ? [scheme, similarScheme(scheme)] : [host, nearestName(host, services)]
      if (!near) return []
      const wrong = isKnown ? prose`${code(scheme)} is not a URL scheme` : prose`there is no Service ${code(host)}`
      const cause = prose`Container ${code(subject.spec.name)} is given the address ${code(url)}, but ${wrong}.${didYouMean(near)}`
      return [
        {
          reason: 'Wrong URL',
          cause,
          suspects: [input.suspect(url)],
          fix: prose`Change ${code(found)} to ${code(near)} in the address`,
          isTypo: true,
        },
      ]
    })
}

/** `sh -c` runs one word. The words after it become `$0`, `$1` and so on. */
function splitScript(pod: Pod, placed: PlacedContainer, snapshot: Snapshot): Mismatch[] {
  const [shell, flag, script, next] = commandInputs(subjectOf(pod, placed, snapshot))
  if (!next || !script || !/(^|\/)(ba)?sh$/.test(shell?.text ?? '') || flag?.text !== '-c') return []
  if (/[\s$]/.test(script.text) || script.text === '--') return []
  return [
    {
      reason: 'Script split',
      cause: prose`The shell in container ${code(placed.container.name)} runs only ${code(script.text)}, because ${code('-c')} takes only the next list item as its script.`,
      suspects: [script.suspect()],
      fix: 'Write the whole script as one list item',
      isTypo: false,
    },
  ]
}

function tokenMismatch(pod: Pod, title: Prose, snapshot: Snapshot): Mismatch[] {
  const field = 'automountServiceAccountToken'
  const account = snapshot.get('ServiceAccount', pod.spec?.serviceAccountName ?? '', pod.metadata.namespace)
  const isOwn = pod.spec?.[field] === false
  if (!isOwn && account?.[field] !== false) return []
  return [
    {
      reason: 'No token',
      cause: prose`${title} reads the service account token, but the pod has no token because ${code(field)} is ${code('false')}.`,
      suspects: [isOwn || !account ? podField(pod, ['spec', field], snapshot) : fieldOf(account, field)],
      fix: prose`Set ${code(field)} to ${code('true')}${isOwn ? '' : '. Then restart the pods'}`,
      isTypo: true,
    },
  ]
}

function unmountedVolumes(pod: Pod, snapshot: Snapshot): Mismatch[] {
  const uses = containersOf(pod).flatMap(({ container }) => [
    ...(container.volumeMounts ?? []),
    ...(container.volumeDevices ?? []),
  ])
  return (pod.spec?.volumes ?? [])
    .filter(({ name, configMap, secret }) => (configMap ?? secret) && !uses.some((use) => use.name === name))
    .map(({ name }) => ({
      reason: 'Volume not mounted',
      cause: prose`No container mounts volume ${code(name)}, so no container can read its files.`,
      suspects: [{ ...podField(pod, 'spec.containers[0].volumeMounts', snapshot), value: undefined }],
      fix: prose`Mount volume ${code(name)} at the path where the program looks for its files`,
      isTypo: false,
    }))
}

/** Lists a pod's broken references, with the likely typos first. */
export function mismatchesOf(pod: Pod, snapshot: Snapshot): Mismatch[] {
  return [
    ...containersOf(pod).flatMap((each) => [
      ...variableMismatches(pod, each, snapshot),
      ...pathMismatches(pod, each, snapshot),
      ...urlMismatches(pod, each, snapshot),
      ...splitScript(pod, each, snapshot),
    ]),
    ...unmountedVolumes(pod, snapshot),
  ].sort((a, b) => Number(b.isTypo) - Number(a.isTypo))
}
