/** Turns the reason that a program gave for its exit into the line to edit. */
import { proseList } from '../../../../api/machinery/prose-list.ts'
import { nearestName } from '../../../../api/machinery/nearest-name.ts'
import type { FailureCause } from '../../../../kernel/failure-cause.ts'
import { lastFailureOf, type LastFailure } from '../../../../kernel/last-failures.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'
import { fileFields, isField } from '../facts/file-fields.ts'
import { editsOf, findFile } from '../facts/files.ts'
import type { PlacedInstance } from '../facts/instances.ts'
import { mountedFile, settingsOf } from '../facts/settings.ts'
import { nodeFile, sourceAt } from '../facts/sources.ts'
import { code, type HealthContext } from './fault.ts'
import {
  findPlaces,
  findSetting,
  flagPlace,
  lineOf,
  nearestPath,
  placesIn,
  suggestion,
  suspectsOf,
  titleOf,
  wholeFile,
  type Blame,
  type SettingPlace,
} from './places.ts'

type Cause<R> = Extract<FailureCause, { reason: R }>

export const checkedAtExit = [
  'the node is powered on',
  'the component’s command starts',
  'the component’s error names no flag or file',
]

/** Undefined if it has not failed since `time`. */
export function failureSince({ node, process }: PlacedInstance, time: number): LastFailure | undefined {
  const failure = lastFailureOf(node.machine.stack, process)
  return failure && failure.time >= time ? failure : undefined
}

export function blameOn(place: SettingPlace | undefined, why: Prose, wanted?: string): Blame | undefined {
  return place && { headline: prose`${place.says}${why}`, suspects: [place.suspect], wanted }
}

export function blameExit(
  context: HealthContext,
  found: PlacedInstance,
  failure: LastFailure | undefined,
): Blame | undefined {
  if (!failure?.cause) return undefined
  const { cause, time } = failure
  const instance = { ...found, asOf: time }
  switch (cause.reason) {
    case 'unknown-flag': {
      const advice = suggestion(nearestName(cause.setting, cause.known))
      return blameOn(findSetting(context, instance, cause.setting), prose`, but the program has no such flag.${advice}`)
    }
    case 'invalid-setting': {
      const place = findSetting(context, instance, cause.setting)
      return blameOn(place, prose`, which is not valid.${place ? choices(place.value, cause.known) : ''}`)
    }
    case 'missing-setting':
      return blameLostFlag(context, instance, cause.setting)
    case 'stray-argument':
      return blameOn(findPlaces(context, instance, ({ value }) => value === cause.value)[0], ', which is not a flag.')
    case 'missing-file':
      return blameVolume(context, instance, cause.path) ?? blameMissingFile(context, instance, cause.path)
    case 'invalid-file':
      return blameVolume(context, instance, cause.path) ?? blameInvalidFile(context, instance, cause)
    case 'invalid-pair':
      return blamePair(context, instance, cause)
    case 'cannot-listen':
      return blameListener(context, instance, cause)
    case 'forwarding-loop': {
      const source = sourceAt(context.cluster, instance, cause.path)
      return blameOn(source && lineOf(source, cause.line), ', which sends queries back to CoreDNS in an endless loop.')
    }
    case 'swap':
      return {
        headline: prose`${code(instance.name)} has swap enabled. The kubelet refuses to run with swap unless ${code('failSwapOn')} is ${code('false')}.`,
        suspects: [],
      }
    default:
      return undefined
  }
}

/** Blames a flag that the program did not get. A unit can have it in a variable that its command does not use. */
export function blameLostFlag(context: HealthContext, instance: PlacedInstance, flag: string): Blame | undefined {
  const place = flagPlace(context, instance, flag)
  return blameOn(
    place,
    place?.value ? ', but that flag never reaches the program’s command line.' : ', which the program needs.',
  )
}

function choices(value: string, known: readonly string[] = []): Prose {
  const corrections = value.split(',').flatMap((each) => (known.includes(each) ? [] : (nearestName(each, known) ?? [])))
  if (corrections[0]) return suggestion(corrections[0])
  return known.length > 0 && known.length <= 6
    ? prose` The valid values are ${proseList(known.map(code), Infinity)}.`
    : ''
}

const referrersOf = (context: HealthContext, instance: PlacedInstance, path: string): SettingPlace[] =>
  findPlaces(context, instance, ({ name, value }) => value === path && !/mountPath$|hostPath\.path$/.test(name))

/** Blames the pod's volumes if the node has the file, but the container gets another file or none. */
function blameVolume(context: HealthContext, instance: PlacedInstance, path: string): Blame | undefined {
  if (!instance.manifest || !findFile(instance.node, path)) return undefined
  const { hostPath } = mountedFile(context.cluster, instance, path)
  if (hostPath === path) return undefined
  const covers = (folder: string, file: string): boolean => `${file}/`.startsWith(`${folder.replace(/\/$/, '')}/`)
  const places = (name: string): SettingPlace[] => findPlaces(context, instance, (field) => isField(field, name))
  if (hostPath) {
    const volume = places('hostPath.path').filter(({ value }) => covers(value, hostPath))
    const place = volume.sort((a, b) => b.value.length - a.value.length)[0]
    return blameOn(place, prose`, so the container gets ${code(hostPath)} instead of the node’s ${code(path)}.`)
  }
  const volumes = instance.pod?.spec?.volumes
  const volume = Array.isArray(volumes) && volumes.find((each) => covers(String(each?.hostPath?.path), path))
  const mounts = instance.pod?.spec?.containers[0]?.volumeMounts
  const index = volume && Array.isArray(mounts) ? mounts.findIndex((each) => each?.name === volume.name) : -1
  const mount = findSetting(context, instance, `spec.containers[0].volumeMounts[${index}].mountPath`)
  if (mount) return blameOn(mount, prose`, so the container cannot see the node’s file ${code(path)}.`)
  return blameOn(
    referrersOf(context, instance, path)[0],
    ', but no volume mounts that file from the node into the pod.',
  )
}

/** The files that kubeadm and the kubelet write. */
const standardFile = new RegExp(
  '^/etc/kubernetes/((admin|kubelet|scheduler|controller-manager)\\.conf|pki/sa\\.(key|pub)|' +
    'pki/(ca|apiserver(-(etcd|kubelet)-client)?|front-proxy-(ca|client)|etcd/(ca|server|peer))\\.(crt|key))$|' +
    '^/var/lib/kubelet/(config\\.yaml|pki/kubelet-client-current\\.pem)$',
)

function blameMissingFile(context: HealthContext, instance: PlacedInstance, path: string): Blame | undefined {
  const referrers = referrersOf(context, instance, path)
  const [referrer] = referrers
  const source = sourceAt(context.cluster, instance, path)
  const hostPath = mountedFile(context.cluster, instance, path).hostPath ?? path
  const near = source?.key === undefined ? nearestPath(instance.node, hostPath) : undefined
  const file = source ? wholeFile(source) : { target: nodeFile(instance.node, path) }
  const hasExisted =
    source?.key !== undefined ||
    standardFile.test(hostPath) ||
    editsOf(instance.node).some((edit) => edit.path === hostPath && edit.before !== undefined)
  // Several settings are unlikely to have the same typo. A file is the culprit only if it is known to have existed.
  if (referrer && (!source || (!hasExisted && (referrers.length === 1 || !near))))
    return {
      headline: prose`${referrer.says}, but that file does not exist.${suggestion(near)}`,
      suspects: [referrer.suspect, file],
    }
  const named = referrer ? prose` The component needs that file, because ${referrer.says}.` : ''
  return {
    headline: prose`${titleOf(source ?? file)} is missing.${named}`,
    suspects: [file, ...suspectsOf(referrer)],
  }
}

function blameInvalidFile(
  context: HealthContext,
  instance: PlacedInstance,
  cause: Cause<'invalid-file'>,
): Blame | undefined {
  const { path, line, field, known } = cause
  const source = sourceAt(context.cluster, instance, path)
  if (!source) return undefined
  if (line !== undefined) {
    const place = lineOf(source, line)
    const [word = ''] = place.value.split(/\s/)
    // A parser may notice a mistake only on a later line.
    return blameOn(
      place,
      known
        ? prose`, but the program does not know ${code(word)}.${choices(word, known)}`
        : ', and the file cannot be parsed from that line on.',
    )
  }
  const [place] = field ? placesIn(source, (each) => isField(each, field) || isField(each, `${field}-data`)) : []
  if (place) return blameOn(place, prose`, but the program cannot use that value.${choices(place.value, known)}`)
  if (field) return { headline: prose`${titleOf(source)} has no usable ${code(field)}.`, suspects: [wholeFile(source)] }
  const [referrer] = referrersOf(context, instance, path)
  const isOtherKind = source.text?.includes('-----BEGIN') && referrer
  if (isOtherKind)
    return {
      headline: prose`${referrer.says}, but that is the wrong kind of file for this setting.`,
      suspects: [referrer.suspect, wholeFile(source)],
    }
  const problem = fileFields(source.text ?? '').length === 0 ? 'is empty or unreadable' : 'is not valid'
  return { headline: prose`${titleOf(source)} ${problem}.`, suspects: [wholeFile(source), ...suspectsOf(referrer)] }
}

function blamePair(
  context: HealthContext,
  instance: PlacedInstance,
  { settings }: Cause<'invalid-pair'>,
): Blame | undefined {
  const [certificate, key] = settings.map((name) => findSetting(context, instance, name))
  if (!certificate || !key) return undefined
  const files = [certificate, key].flatMap(({ value }) => sourceAt(context.cluster, instance, value) ?? [])
  const stem = ({ value }: SettingPlace): string => value.replace(/\.\w+$/, '')
  const isPair = stem(certificate) === stem(key) && certificate.value !== key.value
  const [flags, contents] = [suspectsOf(certificate, key), files.map(wholeFile)]
  return {
    headline: prose`${certificate.says} and ${code(key.value)}, but these files are not a certificate and its matching key.`,
    suspects: isPair ? [...contents, ...flags] : [...flags, ...contents],
  }
}

function blameListener(
  context: HealthContext,
  instance: PlacedInstance,
  cause: Cause<'cannot-listen'>,
): Blame | undefined {
  const { address, port } = cause
  const { stack } = instance.node.machine
  const isOwn = stack.owns(address) || /^(?:0\.0\.0\.0|::|127\..*|)$/.test(address)
  const setsListener = /listen|bind|address$|port$/i
  const wrong = isOwn ? String(port) : address
  const name = settingsOf(context.cluster, instance).findLast(
    (setting) =>
      setsListener.test(setting.name) &&
      !setting.name.includes('advertise') &&
      setting.value.split(/[^\w.]+/).includes(wrong),
  )?.name
  const why = isOwn
    ? prose`, but port ${code(port)} is already in use.`
    : prose`, but ${code(address)} is not an address of the node.`
  return blameOn(name === undefined ? undefined : findSetting(context, instance, name), why)
}
