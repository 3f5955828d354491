/** What a command has replaced or dropped without a warning. */
import type { Container, HorizontalPodAutoscaler, Pod } from '../../../api/generated/types.ts'
import { spelling, useOf, withFlag, without } from '../../../api/machinery/flags/reading.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { controllerOf } from '../../../api/machinery/object.ts'
import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import { prose } from '../../../text/marked-text.ts'
import { fieldAt, valueAt } from '../../objects/field-path.ts'
import { code, listOf, only, plain, syntax, type Advice } from '../base/advice.ts'
import { containersOf } from '../../objects/relations/pod-template.ts'
import { changeAtSource, staticManifestOf } from '../base/owners.ts'
import type { KubectlRun } from '../kubectl/run.ts'
import { unspacedKeys } from '../manifest/fields.ts'
import { atField, atLine, nameIn } from '../manifest/manifests.ts'
import { unreadable } from '../manifest/mistakes.ts'
import { firstOf } from '../base/first-of.ts'
import type { WriteMistake, WriteRule } from './write-rule.ts'

/** Finds a repeated key or object. kubectl keeps the last key, and applies the second object over the first. */
export function lostInManifest({ manifests, cluster, verb }: KubectlRun): Advice | undefined {
  if (!['apply', 'create', 'replace'].includes(verb)) return undefined
  return firstOf(manifests, (manifest) => {
    const { problems, entries, value, resource } = manifest
    const repeated = problems.filter(({ type }) => type === 'repeated')
    const second = repeated.find(({ path }) => /^(?:apiVersion|kind)$/.test(path))
    if (second)
      return atLine(manifest, {
        line: second.line,
        text: prose`a second object starts here, and it has replaced the first. Put a line with ${code('---')} above it`,
      })
    const lost = firstOf(repeated, ({ path, line, key, node }) => {
      const first = entries.find((each) => each.path === path)
      const isSame = first?.node.children.length === 0 && first.node.text === node.text
      return first && !isSame
        ? {
            line,
            text: prose`this ${code(key)} has replaced the one in line ${manifest.offset + first.line + 1}. Merge the two, or start a new list item with ${code('-')}`,
          }
        : undefined
    })
    // With --validate=false or warn, the API server drops what it does not know.
    const dropped =
      resource?.builtIn && problems.some(({ type }) => type === 'unknown-field')
        ? unreadable(cluster, manifest)
        : undefined
    const found = lost ?? dropped ?? (resource?.builtIn && unspacedKeys(manifest)[0])
    if (found) return atLine(manifest, found)
    const idOf = (each: typeof value): string =>
      JSON.stringify([each['kind'], valueAt(each, 'metadata.namespace'), valueAt(each, 'metadata.name')])
    const twin = manifests.slice(0, manifests.indexOf(manifest)).find((each) => idOf(each.value) === idOf(value))
    if (!twin || !resource || !nameIn(manifest) || jsonEqual(twin.value, value)) return undefined
    return atField(
      manifest,
      'metadata.name',
      `this ${plain(resource.kind)} has replaced an earlier one with the same name. Give each its own name`,
    )
  })
}

/** Finds a flag that had no effect: an empty selector, or the first of two that take one value. */
export function ignoredFlag(run: KubectlRun): Advice | undefined {
  if (useOf(run, 'selector')?.value?.trim() === '')
    return syntax(prose`An empty selector selects everything. Put a label after ${code('-l')}`)
  return firstOf(['selector', 'field-selector', 'labels', 'patch', 'image', 'port'], (name) => {
    const [first, second, third] = run.flags.filter(
      ({ flag }) => flag?.name === name && /^(?:string|int)$/.test(flag.type),
    )
    if (!first?.flag || !second || first.value === second.value) return undefined
    const problem = prose`Only the last ${code(spelling(first.flag))} counts, so ${code(first.value ?? '')} was ignored`
    if (!/selector|labels/.test(name)) return syntax(prose`${problem}. Use the flag only once`)
    const argv = without({ ...run, argv: withFlag(run, name, `${first.value},${second.value}`) }, first)
    const isOneKey = first.value?.split('=')[0] === second.value?.split('=')[0]
    if (isOneKey && name === 'selector')
      return syntax(prose`${problem}. To match several values, write ${code('KEY in (A,B)')}`)
    return syntax(
      prose`${problem}. Use the flag once, and join the values with a comma`,
      run.verb === 'get' && !third ? argv : undefined,
    )
  })
}

const repositoryOf = ({ image = '' }: Container): string => image.replace(/[:@][^/]*$/, '')

/** Finds a patch that was meant to change one container, but has replaced the list or added to it. */
export const patchedContainers: WriteRule = ({ before, after, resource }, run) => {
  if (run.verb !== 'patch') return undefined
  const [old, now] = [containersOf(before), containersOf(after)]
  const type = useOf(run, 'type')?.value ?? 'strategic'
  const isNew = ({ name }: Container): boolean => !old.some((each) => each.name === name)
  if (type === 'strategic') {
    const added = only(now.filter(isNew))
    const namesake = added && only(old.filter((each) => repositoryOf(each) === repositoryOf(added)))
    if (!added || !namesake || added.command || added.args || now.length <= old.length) return undefined
    return {
      topic: 'cluster',
      text: prose`the patch added a second container, because it names ${code(added.name)} and the ${plain(resource.kind)}'s container is called ${code(namesake.name)}. Undo the change, and patch again with that name`,
    }
  }
  const lost = firstOf(type === 'merge' ? old : [], (container) => {
    const kept = now.find(({ name }) => name === container.name)
    const fields = kept ? Object.keys(container).filter((key) => !(key in kept)) : []
    return fields.length > 0 ? prose`container ${code(container.name)} lost its ${listOf(fields)}` : undefined
  })
  return lost
    ? {
        topic: 'cluster',
        text: prose`${code('--type=merge')} replaces whole lists, so ${lost}. Undo the change, and patch again without ${code('--type')}`,
      }
    : undefined
}

/** Finds a JSON patch whose `add` has a list's own path, and so replaces the list. */
export const replacedList: WriteRule = ({ before }, run) => {
  const text = run.verb === 'patch' && useOf(run, 'type')?.value === 'json' ? useOf(run, 'patch')?.value : undefined
  const operations: unknown = text && parseYaml(text)
  return firstOf(
    Array.isArray(operations) ? operations.filter(isObject) : [],
    ({ op, path, value }): WriteMistake | undefined => {
      const old = op === 'add' && typeof path === 'string' ? fieldAt(before, path.split('/').slice(1)) : undefined
      const idOf = (item: unknown): unknown => (isObject(item) ? (item['name'] ?? item['key'] ?? item) : item)
      if (
        !Array.isArray(old) ||
        !Array.isArray(value) ||
        old.length === 0 ||
        old.some((item) => value.some((each) => jsonEqual(idOf(each), idOf(item))))
      )
        return undefined
      return {
        topic: 'cluster',
        text: prose`${code('add')} replaced the whole list. Undo the change, and use the path ${code(`${String(path)}/-`)} to append one item`,
      }
    },
  )
}

/** Finds a replica count that went back to its default, because the field was removed from an applied manifest. */
export const resetReplicas: WriteRule = ({ before, after, resource }, { verb, manifests }) => {
  const [old, now] = [valueAt(before, 'spec.replicas'), valueAt(after, 'spec.replicas')]
  const manifest = manifests.find(
    (each) => each.resource?.kind === resource.kind && nameIn(each) === after.metadata.name,
  )
  if (
    verb !== 'apply' ||
    !manifest ||
    typeof old !== 'number' ||
    old === now ||
    valueAt(manifest.value, 'spec.replicas') !== undefined
  )
    return undefined
  return {
    topic: 'cluster',
    text: prose`${code('replicas')} is no longer in the manifest, so it went from ${old} back to ${String(now)}. Scale the ${plain(resource.kind)} again. Later applies will not change the number`,
    path: ['spec'],
  }
}

/** Finds a change that the object's controller undoes, or never sees. */
export const changedDownstream: WriteRule = ({ before, after, resource }, { cluster, verb }) => {
  const { name, namespace = '' } = after.metadata
  const changed = (path: string): boolean =>
    before !== undefined && !jsonEqual(valueAt(before, path) ?? null, valueAt(after, path) ?? null)
  if (!changed('spec')) return undefined
  if (resource.kind === 'Pod' && staticManifestOf(after as Pod))
    return {
      topic: 'cluster',
      text: prose`the kubelet ignores this change to ${code(name)}. ${changeAtSource(cluster, after)}`,
    }
  const owner = controllerOf(after)
  if (resource.kind === 'ReplicaSet' && owner?.kind === 'Deployment')
    return {
      topic: 'cluster',
      text: prose`Deployment ${code(owner.name)} manages this ReplicaSet, and undoes your change. Change the Deployment instead`,
    }
  const replicas = Number(valueAt(after, 'spec.replicas'))
  if (verb !== 'scale' || replicas === 0) return undefined
  const scalers = cluster.snapshot.listOf('HorizontalPodAutoscaler.autoscaling', namespace) ?? []
  const scaler = (scalers as readonly HorizontalPodAutoscaler[]).find(
    ({ spec }) => spec?.scaleTargetRef.kind === resource.kind && spec.scaleTargetRef.name === name,
  )
  if (!scaler?.spec || (replicas >= (scaler.spec.minReplicas ?? 1) && replicas <= scaler.spec.maxReplicas))
    return undefined
  return {
    topic: 'cluster',
    text: prose`HorizontalPodAutoscaler ${code(scaler.metadata.name)} keeps ${code(name)} between ${scaler.spec.minReplicas ?? 1} and ${scaler.spec.maxReplicas} replicas. Change the autoscaler's ${code('minReplicas')} or ${code('maxReplicas')} instead`,
  }
}
