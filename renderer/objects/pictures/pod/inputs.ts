import type { Container, EnvVar, Pod, Volume, VolumeMount } from '../../../../main/api/generated/types.ts'
import { hiddenValue } from '../../../../main/api/machinery/container-command.ts'
import { isOnTmpfs, volumeSourceOf } from '../../../../main/api/machinery/pod.ts'
import type { StaleMount, Variable } from '../../../../preload/contract/topics/pod-interior.ts'
import { isTokenVolume } from '../../../dashboards/picture/pod-box.ts'
import type { FieldPath } from '../../../../main/explain/objects/field-path.ts'
import { countdown } from '../../answers/restarts/restart-text.ts'
import { brief } from '../../parts/container-text.ts'
import type { ContainerView } from './containers.ts'

/** A variable or a mount, drawn from its source to what the container sees. */
export interface InputRow {
  readonly source: string
  readonly target: string
  readonly note: string
  readonly isStale: boolean
  readonly path: FieldPath | undefined
  readonly sourcePath?: FieldPath
}

/** Nearly every pod has this mount, without asking for it. */
export const tokenSource = 'ServiceAccount token'

const oneLine = (text: string): string => text.replaceAll('\n', '⏎')
const sourceText = (source: string): string => source || 'literal'

function variableNote({ stale, valueNow, overrides }: Variable): string {
  const now = valueNow === undefined ? undefined : brief(oneLine(valueNow), 30) || 'empty'
  if (stale === 'gone') return 'its source is gone'
  if (stale === 'added') return 'added since the start'
  if (stale === 'changed') return now ? `source now has ${now}` : 'source has changed'
  return overrides === undefined ? '' : `overrides ${sourceText(overrides)}`
}

function variableRow(variable: Variable, container: FieldPath): InputRow {
  const { name, value = hiddenValue, source, field, stale } = variable
  return {
    source: sourceText(source),
    target: stale === 'added' ? `${name} is not set` : `${name}=${oneLine(value)}`,
    note: variableNote(variable),
    isStale: stale !== undefined,
    path: field && [...container, ...field],
  }
}

function declaredVariable({ name, value = '', valueFrom: from }: EnvVar): Pick<InputRow, 'source' | 'target'> {
  if (!from) return { source: 'literal', target: `${name}=${oneLine(value)}` }
  if (from.configMapKeyRef) return { source: `ConfigMap ${from.configMapKeyRef.name}`, target: name }
  if (from.secretKeyRef) return { source: `Secret ${from.secretKeyRef.name}`, target: `${name}=${hiddenValue}` }
  return {
    source: from.fieldRef?.fieldPath ?? from.resourceFieldRef?.resource ?? `file ${from.fileKeyRef?.path}`,
    target: name,
  }
}

/** What the manifest alone says. */
function declaredVariables({ env = [], envFrom = [] }: Container, container: FieldPath): InputRow[] {
  const whole = envFrom.map(({ configMapRef, secretRef, prefix }, index) => ({
    source: configMapRef ? `ConfigMap ${configMapRef.name}` : `Secret ${secretRef?.name}`,
    target: prefix ? `${prefix}*` : 'each key',
    path: [...container, 'envFrom', index],
  }))
  const single = env.map((variable, index) => ({ ...declaredVariable(variable), path: [...container, 'env', index] }))
  return [...whole, ...single].map((row) => ({ ...row, note: '', isStale: false }))
}

export function variableRows({ spec, path, interior }: ContainerView): InputRow[] {
  if (!interior || (interior.basis === 'planned' && (interior.environmentProblem || interior.variables.length === 0)))
    return declaredVariables(spec, path)
  return interior.variables.map((variable) => variableRow(variable, path))
}

export const otherVariableRows = ({ path, interior }: ContainerView): InputRow[] =>
  interior?.otherVariables.map((variable) => variableRow(variable, path)) ?? []

export function volumeSource(volume: Volume): string {
  if (isTokenVolume(volume.name)) return tokenSource
  const { type, name } = volumeSourceOf(volume)
  return `${volume.persistentVolumeClaim ? 'Claim' : type} ${name}`
}

function mountNote(volume: Volume, { subPath, subPathExpr, readOnly }: VolumeMount): string {
  const medium = isOnTmpfs(volume) ? 'in memory (tmpfs)' : 'on disk'
  if (isTokenVolume(volume.name)) return medium
  if (volume.configMap ?? volume.secret ?? volume.projected ?? volume.downwardAPI)
    return subPath || subPathExpr ? 'subPath: never updated' : `${medium}, kept current`
  if (volume.emptyDir) return `${medium}, goes with the pod`
  const lifetime = (volume.persistentVolumeClaim ?? volume.hostPath) ? 'outlives the pod' : ''
  return [readOnly ? 'read-only' : '', lifetime].filter(Boolean).join(', ')
}

export function refreshText(refreshAt: number | undefined, now: number): string {
  return refreshAt && refreshAt > now ? countdown(refreshAt, now) : "at the kubelet's next sync"
}

function staleNote({ state }: StaleMount, refresh: string): string {
  return { pending: `updated ${refresh}`, frozen: 'subPath is never updated', gone: 'its source is gone' }[state]
}

/** The stale ones first, and the automatic one last. */
export function mountRows(pod: Pod, { spec, path, interior }: ContainerView, refresh: string): InputRow[] {
  const volumes = pod.spec?.volumes ?? []
  const rows = (spec.volumeMounts ?? []).map((mount, index) => {
    const volumeIndex = volumes.findIndex(({ name }) => name === mount.name)
    const volume = volumes[volumeIndex] ?? { name: mount.name }
    const stale = interior?.staleMounts.find((each) => each.index === index)
    const row: InputRow = {
      source: volumeSource(volume),
      target: mount.mountPath,
      note: stale ? staleNote(stale, refresh) : mountNote(volume, mount),
      isStale: stale !== undefined,
      path: [...path, 'volumeMounts', index],
      sourcePath: ['spec', 'volumes', volumeIndex],
    }
    return { row, order: stale ? -1 : Number(isTokenVolume(volume.name)) }
  })
  return rows.sort((a, b) => a.order - b.order).map(({ row }) => row)
}
