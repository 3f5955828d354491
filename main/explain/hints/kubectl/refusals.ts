/** A request that the API server refused. */
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { controllerOf } from '../../../api/machinery/object.ts'
import { hasCause, StatusError } from '../../../api/machinery/status-error.ts'
import { failureIn } from '../../../api/machinery/typed-failure.ts'
import type { ClientRefusal } from '../../../control-plane/apiserver/pipeline/client-refusal.ts'
import { rejectedWriteOf } from '../../../control-plane/apiserver/registry/rejected-write.ts'
import { causeOf } from '../../../kernel/failure-cause.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, plain, state, syntax, type Advice } from '../base/advice.ts'
import { replacements } from '../base/choices.ts'
import type { DiscoveredResource } from '../base/cluster-state.ts'
import { entryNear } from '../manifest/document.ts'
import { invalidField, serverSays, type InvalidField } from '../manifest/invalid.ts'
import { layoutMistake } from '../manifest/layout.ts'
import { atField, atLine, nameIn, type Manifest } from '../manifest/manifests.ts'
import { admissionFields } from '../manifest/refusal-fields.ts'
import { admissionText, allocatedField, terminatingText, type RefusedField } from '../manifest/refusal-texts.ts'
import { withoutRepairs, type SyntaxRepairs } from '../syntax/diagnosis.ts'
import { forbidden, unauthenticated } from './access.ts'
import { wrongSelector } from './empty.ts'
import { missingObject } from './names.ts'
import { missingNamespace, pathWithoutNamespace } from './namespaces.ts'
import { unknownContainer, wrongPatch } from './patches.ts'
import { wrongResize } from './resize.ts'
import { scopeWords, type KubectlRun } from './run.ts'
import { unsupportedKind } from './types.ts'
import { objectOf } from '../base/resource-objects.ts'

type Refusal = ClientRefusal & { readonly error: StatusError }

/** Finds the refusal that ended the run. `apply` and `diff` also look up objects that need not exist. */
export function decisiveRefusal({ refusals, verb, cluster }: KubectlRun): Refusal | undefined {
  const all = refusals.filter((each): each is Refusal => each.error instanceof StatusError)
  const isLookup = ({ error, info }: Refusal): boolean => error.code === 404 && info.verb === 'get'
  const isStillMissing = ({ info }: Refusal): boolean => {
    const resource = cluster.resourceAt(info)
    return (
      resource !== undefined &&
      (info.subresource !== '' || !objectOf(cluster.snapshot, resource, info.namespace, info.name))
    )
  }
  return (
    all.find((each) => !isLookup(each)) ?? (['apply', 'diff'].includes(verb) ? undefined : all.find(isStillMissing))
  )
}

function manifestFor({ manifests }: KubectlRun, resource: DiscoveredResource, name: string): Manifest | undefined {
  const ofKind = manifests.filter((each) => each.resource?.kind === resource.kind)
  return ofKind.find((each) => nameIn(each) === name) ?? (ofKind.length === 1 ? ofKind[0] : undefined)
}

function alreadyExists(run: KubectlRun, resource: DiscoveredResource, namespace: string, name: string): Advice {
  const fact = prose`${plain(resource.kind)} ${code(name)} already exists${namespace ? prose` in namespace ${code(namespace)}` : ''}`
  const [command] = run.path
  if (run.name === 'kubectl create' && command)
    return state(
      prose`${fact}. To update it from the file, use ${code('kubectl apply')}`,
      run.argv.with(command.index, 'apply'),
    )
  const object = objectOf(run.cluster.snapshot, resource, namespace, name)
  if (object?.metadata.deletionTimestamp)
    return state(prose`${fact}, and is still being deleted. Wait until it is gone`)
  if (run.verb === 'expose') {
    const remove = ['kubectl', 'delete', 'service', name, ...scopeWords(run)].join(' ')
    return state(
      prose`${fact}. To replace it, run ${code(remove)} first. To add a second Service, choose its name with ${code('--name')}`,
    )
  }
  if (resource.kind === 'Namespace') return state(prose`${fact}. You can use it as it is`)
  const change =
    object && !controllerOf(object)
      ? prose`, or change the existing one with ${code(`kubectl edit ${resource.singular} ${name}`)}`
      : ''
  return state(prose`${fact}. Choose another name${change}`)
}

function invalid(run: KubectlRun, resource: DiscoveredResource, { error, info }: Refusal): SyntaxRepairs | undefined {
  const write = rejectedWriteOf(error)
  const ofContainers =
    write && (unknownContainer(run, resource, write) ?? wrongResize(run, resource, write, info.subresource))
  if (ofContainers) return ofContainers
  const [cause] = error.status.details?.causes ?? []
  const manifest = manifestFor(run, resource, error.status.details?.name ?? '')
  // Allocators, such as that of node ports, report a field without the object.
  const allocated = cause?.field
    ? ((manifest && allocatedField(run.cluster, cause, manifest.value)) ?? {
        field: cause.field,
        text: prose`${code(cause.field)} is not valid. ${serverSays(plain(cause.message ?? ''))}`,
      })
    : undefined
  const found: InvalidField | undefined = write ? invalidField(run.cluster, resource, write) : allocated
  if (!found) return undefined
  const { field, text, isImmutable, typo } = found
  if (!manifest) {
    const repairs = typo ? replacements(run.argv, ...typo).map((argv) => syntax(capitalized(text), argv)) : []
    return { repairs: [repairs], otherwise: (isImmutable ? state : syntax)(capitalized(text)) }
  }
  if (entryNear(manifest, field)?.node.tag.startsWith('!'))
    return withoutRepairs(
      atField(
        manifest,
        field,
        'YAML reads a word that starts with `!` as a tag, not as text. Put the whole value in double quotes',
      ),
    )
  const near = manifest.problems[0]?.line ?? entryNear(manifest, field)?.line ?? 0
  const layout = isImmutable || typo ? undefined : layoutMistake(manifest, near)
  return withoutRepairs(
    layout ? atLine(manifest, layout) : atField(manifest, field, text, isImmutable || !write ? 'cluster' : 'syntax'),
  )
}

export function refused(run: KubectlRun, refusal: Refusal): SyntaxRepairs | undefined {
  const { error, info } = refusal
  const { cluster } = run
  if (error.code === 401) return withoutRepairs(unauthenticated(run))
  if (causeOf(error)?.reason === 'forbidden') return withoutRepairs(forbidden(run, refusal))
  const resource = cluster.resourceAt(info)
  if (!resource) return undefined
  const namespace = resource.namespaced ? info.namespace : ''
  const name = info.name || (error.status.details?.name ?? '')
  const manifest = manifestFor(run, resource, name)
  if (hasCause(error, 'NamespaceTerminating')) return withoutRepairs(state(capitalized(terminatingText(namespace))))
  const admission = failureIn(error, 'admission')
  const fields = admission && manifest ? admissionFields(cluster, namespace, admission, manifest.value) : []
  const lineOf = ({ field }: RefusedField): number => (manifest && entryNear(manifest, field)?.line) ?? 0
  const [first] = fields.toSorted((a, b) => lineOf(a) - lineOf(b))
  // A hint has one line, so it names all of the failed Pod Security checks and of the quota's missing fields.
  const isSummary = admission?.reason === 'pod-security' || admission?.reason === 'quota-unset'
  const rule = (isSummary ? undefined : first?.text) ?? (admission && admissionText(cluster, namespace, admission))
  // A mistake in a patch may leave in place the very value that admission refuses.
  if (rule)
    return (
      wrongPatch(run, resource) ??
      withoutRepairs(manifest && first ? atField(manifest, first.field, rule, 'cluster') : state(capitalized(rule)))
    )
  switch (error.reason) {
    case 'NotFound':
      if (namespace && !cluster.hasNamespace(namespace)) return missingNamespace(run, namespace)
      if (resource.namespaced && !namespace) return pathWithoutNamespace(run, resource, name)
      if (!objectOf(cluster.snapshot, resource, namespace, name))
        return missingObject(run, resource, namespace || run.namespace, name)
      return info.subresource === 'scale' ? unsupportedKind(run, resource.kind) : undefined
    case 'AlreadyExists':
      return withoutRepairs(alreadyExists(run, resource, namespace, name))
    case 'Conflict':
      if (!manifest?.entries.some(({ path }) => path === 'metadata.resourceVersion')) return undefined
      return withoutRepairs(
        atField(
          manifest,
          'metadata.resourceVersion',
          'the object has changed since this copy was saved. Remove this line, or save the object to the file again',
          'cluster',
        ),
      )
    default:
      if (info.verb === 'list' && error.code === 400) return wrongSelector(run, resource)
      return wrongPatch(run, resource) ?? (error.reason === 'Invalid' ? invalid(run, resource, refusal) : undefined)
  }
}
