import { posix } from 'node:path'
import { diffArrays } from 'diff'
import type { Omission } from '../../../preload/contract/exercise.ts'
import type { Node } from '../../api/generated/types.ts'
import type { LabCapture, MachineCapture } from '../../cluster/console/lab-capture.ts'
import { keyFile, type LabKeys } from './lab-keys.ts'
import { quoted, withInput } from './shell-text.ts'

export interface MachineChanges {
  readonly paths: readonly string[]
  readonly commands: readonly string[]
  /** These may stop the API server. */
  readonly controlPlaneCommands: readonly string[]
  readonly omissions: readonly Omission[]
}

const mask = '\u0001'
const kubeconfigValue = /^(\s*(?:[\w-]+-data|token): ).{20,}$/gm
/** Each installation has its own. */
const ownFile = /^\/etc\/(machine-id$|g?shadow|ssl\/certs\/)/
const controlPlaneFile = /\/manifests\/(kube-apiserver|etcd)\.yaml$/
const spareCniFile = '/usr/share/cni/10-ptp.conflist'
const podCidrName = (index: number): string => `NODE_POD_CIDR_${index}`
const lineEditsMax = 5
const readers: readonly (readonly [path: RegExp, command: string])[] = [
  [/\/systemd\/|^\/etc\/default\//, 'systemctl daemon-reload'],
  [/containerd/, 'systemctl restart containerd'],
  [/crio/, 'systemctl restart crio'],
  [/docker/, 'systemctl restart docker'],
  [/kubelet/, 'systemctl restart kubelet'],
]

/** Has the files of `baseline` in place of its untouched ones, and of those that it gets only at its first login. */
export function completed(machine: MachineCapture, baseline: MachineCapture): MachineCapture {
  // An add-on's pod writes these, so their removal is not in `deleted`.
  const isFromAddon = (path: string): boolean =>
    path.startsWith('/etc/cni/') && machine.poweredOn && !baseline.untouched.includes(path)
  const installed = Object.entries(baseline.files).filter(
    ([path]) => !machine.deleted.includes(path) && !isFromAddon(path),
  )
  const own = Object.entries(machine.files).filter(([path]) => !machine.untouched.includes(path))
  return { ...machine, files: Object.fromEntries([...installed, ...own]) }
}

/** Nodes get their pod CIDRs in the order in which they join, which differs in each cluster. */
export function withoutPodCidrs(machine: MachineCapture, { objects }: LabCapture): MachineCapture {
  const node = objects.find(({ kind, metadata }) => kind === 'Node' && metadata.name === machine.name) as
    Node | undefined
  const replaced = (text: string): string =>
    (node?.spec?.podCIDRs ?? []).reduce((each, cidr, index) => each.replaceAll(`"${cidr}"`, podCidrName(index)), text)
  const files = Object.entries(machine.files).map(([path, text]) => [path, replaced(text)] as const)
  return { ...machine, files: Object.fromEntries(files) }
}

/** Puts the node's own pod CIDRs where `command` has written their names. */
function withPodCidrs(command: string, path: string): string {
  const fills = [0, 1]
    .filter((index) => command.includes(podCidrName(index)))
    .map((index) => {
      const cidr = `$(jq '.plugins[0].ipam.ranges[${index}][0].subnet' ${spareCniFile})`
      return `sed -i "s|${podCidrName(index)}|${cidr}|g" ${quoted(path)}`
    })
  return [command, ...fills].join('\n')
}

/** The commands that give a machine like `before` the files and units of `after`. Its keys stay its own. */
export function machineChanges(before: MachineCapture, after: MachineCapture, keys: LabKeys): MachineChanges {
  const omissions: Omission[] = []
  const edits = [...new Set([...Object.keys(before.files), ...Object.keys(after.files)])].sort().flatMap((path) => {
    if (ownFile.test(path) || (keyFile.test(path) && !path.endsWith('.conf'))) return []
    const [from, to] = [before, after].map(({ files }) => files[path]?.replace(kubeconfigValue, `$1${mask}`))
    if (from === to) return []
    const command = withPodCidrs(fileCommand(path, from, to), path)
    const holdsKey = command.includes(mask) || command.includes('PRIVATE KEY') || keys.areIn(command)
    const reason = holdsKey ? 'It holds a key or a token.' : /[\0\ufffd]/.test(command) && 'It is not text.'
    if (reason) omissions.push({ subject: `${after.name}:${path}`, reason })
    return reason ? [] : { path, command }
  })
  const paths = edits.map(({ path }) => path)
  const stopped = after.stoppedUnits.filter((unit) => !before.stoppedUnits.includes(unit))
  const started = after.poweredOn ? before.stoppedUnits.filter((unit) => !after.stoppedUnits.includes(unit)) : []
  const commandsFor = (isControlPlane: boolean): string[] =>
    edits.flatMap(({ path, command }) => (controlPlaneFile.test(path) === isControlPlane ? command : []))
  const commands = [
    ...commandsFor(false),
    ...readers.flatMap(([reads, command]) => (paths.some((path) => reads.test(path)) ? command : [])),
    ...(stopped.length > 0 ? [`systemctl stop ${stopped.map(quoted).join(' ')}`] : []),
    ...(started.length > 0 ? [`systemctl start ${started.map(quoted).join(' ')}`] : []),
  ]
  return { paths, commands, controlPlaneCommands: commandsFor(true), omissions }
}

/** The files with keys that differ between two captures of one lab. */
export function changedKeyFiles(before: MachineCapture, after: MachineCapture): string[] {
  const valuesOf = (path: string, text = ''): string =>
    path.endsWith('.conf') ? String(text.match(kubeconfigValue)) : text
  // A restart installs these again.
  const isUntouched = (path: string): boolean =>
    [before, after].every(({ files, deleted, untouched }) =>
      path in files ? untouched.includes(path) : !deleted.includes(path),
    )
  return [...new Set([...Object.keys(before.files), ...before.deleted])].filter(
    (path) =>
      keyFile.test(path) &&
      !isUntouched(path) &&
      valuesOf(path, before.files[path]) !== valuesOf(path, after.files[path]),
  )
}

function fileCommand(path: string, before: string | undefined, after: string | undefined): string {
  const file = quoted(path)
  if (after === undefined) return `rm -f ${file}`
  if (before === undefined) return `mkdir -p ${quoted(posix.dirname(path))}\n${withInput(`cat > ${file}`, after)}`
  const [from, to] = [before, after].map((text) => text.replace(/\n$/, '').split('\n')) as [string[], string[]]
  const changed = to.flatMap((line, index) => (line === from[index] ? [] : { line, number: index + 1 }))
  if (from.length === to.length && changed.length > 0 && changed.length <= lineEditsMax) {
    const scripts = changed.map(({ line, number }) => quoted(`${number}s|.*|${line.replace(/[\\|&]/g, '\\$&')}|`))
    return `sed -i -e ${scripts.join(' -e ')} ${file}`
  }
  if (!after.includes(mask)) return withInput(`cat > ${file}`, after)
  // The lines with keys are copied from the machine's own file.
  let line = 1
  const parts = diffArrays(from, to).flatMap(({ added, removed, value }) => {
    if (added) return `printf '%s\\n' ${value.map((text) => (text.includes(mask) ? mask : quoted(text))).join(' ')}`
    line += value.length
    return removed ? [] : `sed -n ${line - value.length},${line - 1}p ${file}`
  })
  return `text=$(${parts.join('; ')}) && printf '%s\\n' "$text" > ${file}`
}
