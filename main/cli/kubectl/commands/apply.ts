import { definitionOf, hasGoType } from '../../common/built-in-schema.ts'
import { objectKeyOf } from '../../../api/machinery/component-record.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { StatusError } from '../../../api/machinery/status-error.ts'
import type { JsonObject } from '../../../api/machinery/json-value.ts'
import { CliError, throwCollected, usageError } from '../../common/cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import { lastApplied, lastAppliedAnnotation, withLastApplied, withoutNulls } from '../last-applied.ts'
import { asStruct, compactJson, sorted } from '../printing/go-json.ts'
import { objectFormats, objectOutputFlags, objectPrinter, operationPrinter } from '../printing/output.ts'
import { createObject, deleteObject, patchObject, type PatchKind } from '../resources/objects.ts'
import { allowedTypes, pruneFlags, visitPruned } from '../resources/prune.ts'
import { filenameFlags } from '../resources/selection.ts'
import { describeTarget, fetchTarget, filesGiven, visitInfos, type Info } from '../resources/visit.ts'
import { isMissing, untilDeleted, untilNameIsFree } from '../resources/watch-until.ts'
import { dryRunFlag, dryRunOf, fieldManagerFlag, validateFlag, validationOf, type DryRun } from '../settings.ts'
import { withSource, withPrefix } from '../status-error-text.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { propagationOf } from './delete.ts'
import { editLastAppliedCommand, setLastAppliedCommand, viewLastAppliedCommand } from './apply-last-applied.ts'
import { recorded, recordFlag } from '../record.ts'
import { printYaml } from '../printing/go-yaml.ts'
import { patchesConflict } from '../patch-conflicts.ts'
import { missingFlag, withMistake, wrongArguments } from '../../common/mistake.ts'
import { labelled } from '../../common/marks/labelled.ts'

const clientSideManager = 'kubectl-client-side-apply'
const serverSideManager = 'kubectl'

/** `kubectl apply`: a client-side three-way merge, or server-side apply. */
export const applyCommand: Command = {
  name: 'apply',
  use: 'apply (-f FILENAME | -k DIRECTORY) [options]',
  short: 'Create or update objects to match manifests',
  long: 'Creates the objects in a manifest, or updates them to match it.\n\n JSON and YAML formats are accepted.',
  flags: [
    ...objectOutputFlags,
    ...filenameFlags,
    ...pruneFlags,
    dryRunFlag,
    recordFlag,
    fieldManagerFlag(clientSideManager),
    validateFlag,
    { name: 'all', type: 'bool', help: 'Act on every object of these types in the namespace' },
    {
      name: 'cascade',
      type: 'string',
      default: 'background',
      bare: 'background',
      help: 'How to delete dependents: background, foreground or orphan',
    },
    {
      name: 'force',
      type: 'bool',
      help: 'Delete immediately, without graceful termination',
    },
    {
      name: 'force-conflicts',
      type: 'bool',
      help: 'Take over fields that other managers own (server-side apply)',
    },
    {
      name: 'grace-period',
      type: 'int',
      default: '-1',
      help: 'Grace period for termination, in seconds',
    },
    {
      name: 'openapi-patch',
      type: 'bool',
      default: 'true',
      help: 'Base the patch on the OpenAPI schema',
    },
    {
      name: 'overwrite',
      type: 'bool',
      default: 'true',
      help: 'Overwrite live changes that conflict with the manifest',
    },
    {
      name: 'selector',
      short: 'l',
      type: 'string',
      help: 'Match by label, as in app=web, tier!=db or env in (dev,qa)',
    },
    { name: 'server-side', type: 'bool', help: 'Use server-side apply' },
    {
      name: 'subresource',
      type: 'string',
      help: 'Act on this subresource, such as status',
    },
    {
      name: 'timeout',
      type: 'duration',
      default: '0s',
      help: 'How long to wait for deletion',
    },
    {
      name: 'wait',
      type: 'bool',
      help: 'Wait until the objects are deleted and their finalizers have run',
    },
  ],
  subcommands: [editLastAppliedCommand, setLastAppliedCommand, viewLastAppliedCommand],
  run,
}

interface Applied {
  readonly object: KubeObject
  readonly word: string
}

async function run(context: CommandContext): Promise<void> {
  const { flags, args } = context
  if (args.length > 0)
    throw withMistake(usageError(context.path, `Unexpected args: [${args.join(' ')}]`), wrongArguments)
  const serverSide = flags.bool('server-side')
  const dryRun = dryRunOf(context)
  if (flags.bool('force-conflicts') && !serverSide)
    throw new CliError('--force-conflicts only works with --server-side')
  if (dryRun === 'client' && serverSide)
    throw new CliError("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)")
  if (flags.bool('force') && serverSide) throw new CliError('--force cannot be used with --server-side')
  if (flags.bool('force') && dryRun === 'server') throw new CliError('--dry-run=server cannot be used with --force')
  if (!filesGiven(context))
    throw withMistake(new CliError('must specify one of -f and -k'), missingFlag('filename', 'kustomize'))
  const prunes = flags.bool('prune')
  if (flags.bool('all') && flags.text('selector'))
    throw new CliError('cannot set --all and --selector at the same time')
  if (prunes && flags.bool('force')) throw new CliError('--force cannot be used with --prune')
  if (prunes && !flags.bool('all') && !flags.text('selector'))
    throw new CliError(
      'all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
    )
  if (prunes && serverSide)
    throw new CliError("--prune is in alpha and doesn't currently work on objects created by server-side apply")
  if (flags.text('subresource') && !serverSide)
    throw new CliError('--subresource can only be specified for --server-side')
  const propagationPolicy = propagationOf(context)
  const allowed = prunes ? await allowedTypes(context) : []
  const asObjects = (flags.text('output') || flags.text('template')) !== '' && flags.text('output') !== 'name'
  const printObject = objectPrinter(context, objectFormats)
  if (!asObjects) operationPrinter(context, '')
  const infos: Info[] = []
  const errors: unknown[] = []
  const validation = validationOf(context)
  try {
    await visitInfos(context, [], { validate: validation !== 'Ignore', selector: flags.text('selector') }, (info) => {
      infos.push({ ...info, object: recorded(context, info.object) })
    })
  } catch (error) {
    errors.push(error)
  }
  if (errors.length === 0 && infos.length === 0) throw new CliError('no objects passed to apply')
  const shown: KubeObject[] = []
  const kept = { uids: new Set<string>(), namespaces: new Set<string>() }
  if (context.factory.namespaceIsExplicit()) kept.namespaces.add(context.factory.namespace())
  for (const info of infos) {
    try {
      const applied = serverSide
        ? await applyServerSide(context, info, dryRun, validation)
        : await applyClientSide(context, info, dryRun, validation, propagationPolicy)
      warnIfDeleting(context, info, applied.object)
      kept.uids.add(applied.object.metadata?.uid ?? '')
      if (info.namespace) kept.namespaces.add(info.namespace)
      if (asObjects) shown.push(applied.object)
      else operationPrinter(context, applied.word, dryRun)(applied.object)
    } catch (error) {
      errors.push(error)
    }
  }
  if (asObjects && errors.length === 0) {
    context.streams.out(...printObject!(shown.length === 1 ? shown[0]! : listOf(shown)))
  }
  if (prunes && errors.length === 0) {
    await visitPruned(context, allowed, { uids: kept.uids, namespaces: [...kept.namespaces] }, async (info) => {
      const grace = flags.int('grace-period')
      const { kind } = info.resource
      const selector = flags.text('selector')
      if (dryRun === 'none')
        context.factory.connector.machine.decided?.({
          type: 'acts',
          object: objectKeyOf(kind, { metadata: info }),
          saw: prose`${kind} ${code(info.name)} was applied earlier${selector ? prose`, matches ${code(selector)}` : ''} and is not in any of the manifests`,
          action: prose`deletes (prunes) ${kind} ${code(info.name)}`,
        })
      if (dryRun !== 'client')
        await deleteObject(context, info, {
          propagationPolicy,
          dryRun: dryRun === 'server',
          ...(grace >= 0 ? { gracePeriodSeconds: grace } : {}),
        })
      operationPrinter(context, 'pruned', dryRun, { isDeleted: true })(info.object)
      if (flags.bool('wait') && dryRun === 'none') await untilDeleted(context, [info], flags.duration('timeout'))
    })
  }
  throwCollected(flatten(errors))
}

/**
 * Wraps objects in a List that prints as kubectl's does: its own fields in struct order, its items with sorted keys.
 */
function listOf(items: readonly KubeObject[]): KubeObject {
  return asStruct({
    kind: 'List',
    apiVersion: 'v1',
    metadata: {},
    items: items.map((item) => sorted(item)),
  }) as unknown as KubeObject
}

function flatten(errors: readonly unknown[]): unknown[] {
  return errors.flatMap((error) =>
    (error as { errors?: unknown[] }).errors ? flatten((error as { errors: unknown[] }).errors) : [error],
  )
}

function warnIfDeleting({ streams }: CommandContext, info: Info, object: KubeObject): void {
  if (object.metadata?.deletionTimestamp)
    streams.err(...labelled(`Warning: Detected changes to resource ${info.name} which is currently being deleted.\n`))
}

async function applyClientSide(
  context: CommandContext,
  info: Info,
  dryRun: DryRun,
  validation: string,
  propagationPolicy: string,
): Promise<Applied> {
  const { flags, streams } = context
  if (info.name === '' && (info.object.metadata as { generateName?: string } | undefined)?.generateName) {
    throw new CliError(
      `from ${(info.object.metadata as { generateName?: string }).generateName}: cannot use generate name with apply`,
    )
  }
  const settings = {
    dryRun: dryRun === 'server',
    fieldManager: flags.text('field-manager'),
    fieldValidation: validation,
  }
  const modified = withLastApplied(info.object)
  let current: Info['object']
  try {
    current = await fetchTarget(context, info)
  } catch (error) {
    if (!isMissing(error))
      throw withActionPrefix(
        error,
        `retrieving current configuration of:\n${describeTarget(info)}\nfrom server for:`,
        info.source,
      )
    const fresh = withoutNulls(modified) as KubeObject
    if (dryRun === 'client') return { object: fresh, word: 'created' }
    try {
      return { object: await createObject(context, info.resource, info.namespace, fresh, settings), word: 'created' }
    } catch (failure) {
      throw withSource(failure, 'creating', info.source)
    }
  }
  const annotated = current.metadata?.annotations?.[lastAppliedAnnotation] !== undefined
  if (!annotated) {
    streams.err(
      ...labelled(
        `Warning: resource ${info.resource.plural}/${info.name} is missing the ${lastAppliedAnnotation} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.\n`,
      ),
    )
  }
  for (let attempt = 1; ; attempt++) {
    const check = flags.bool('overwrite') ? undefined : (made: JsonObject) => checkNoConflict(info, current, made)
    const { kind, patch } = await threeWayPatch(current, modified, check)
    if (dryRun === 'client')
      return {
        object: await patchLocally(current, kind, patch),
        word: Object.keys(patch).length === 0 ? 'unchanged' : 'configured',
      }
    if (Object.keys(patch).length === 0) return { object: current, word: 'unchanged' }
    try {
      return { object: await patchObject(context, info, kind, compactJson(patch), settings), word: 'configured' }
    } catch (error) {
      const reason = error instanceof StatusError ? error.reason : ''
      if (reason === 'Conflict' && attempt <= 5) {
        current = await fetchTarget(context, info)
        continue
      }
      const fail = (sent: object, cause: unknown): never => {
        throw withActionPrefix(
          cause,
          `applying patch:\n${compactJson(sent)}${sent === modified ? '\n' : ''}\nto:\n${describeTarget(info)}\nfor:`,
          info.source,
        )
      }
      if ((reason !== 'Conflict' && reason !== 'Invalid') || !flags.bool('force'))
        return fail(patch, withSource(error, 'patching', info.source))
      const replaced = replaceByForce(context, { ...info, object: current }, modified, validation, propagationPolicy)
      return { object: await replaced.catch((cause: unknown) => fail(modified, cause)), word: 'configured' }
    }
  }
}

/** For --overwrite=false: rejects a patch that touches fields changed since the last apply. */
async function checkNoConflict(info: Info, current: KubeObject, patch: JsonObject): Promise<void> {
  const definition = definitionOf(current.apiVersion ?? '', current.kind ?? '')!
  const live = current as unknown as JsonObject
  const original = lastApplied(current)
  const { changesSinceApply } = await import('../../../api/machinery/strategic-merge-diff.ts')
  const drift = changesSinceApply(original, live, definition)
  if (!patchesConflict(patch, drift, definition)) return
  const conflict = `patch:\n${printYaml(patch)}\nconflicts with changes made from original to current:\n${printYaml(drift)}`
  throw new CliError(`error when applying patch to:\n${describeTarget(info)}\nfor: "${info.source}": ${conflict}`)
}

/** Prefixes an error with `error when <action> "<source>": `. The action may span several lines. */
function withActionPrefix(error: unknown, action: string, source: string): unknown {
  return withPrefix(error, `error when ${action} "${source}": `)
}

/**
 * Computes the patch from the live object to the manifest. It deletes fields that were last applied and are now absent.
 * As upstream, `check` sees only a strategic merge patch.
 */
export async function threeWayPatch(
  current: KubeObject,
  modified: KubeObject,
  check?: (patch: JsonObject) => Promise<void>,
): Promise<{ kind: PatchKind; patch: JsonObject }> {
  const original = lastApplied(current)
  const [from, to] = [current as unknown as JsonObject, modified as unknown as JsonObject]
  const definition = definitionOf(modified.apiVersion ?? '', modified.kind ?? '')
  if (definition) {
    const { createThreeWayStrategicMergePatch } = await import('../../../api/machinery/strategic-merge-diff.ts')
    try {
      const patch = createThreeWayStrategicMergePatch(original, to, from, definition)
      await check?.(patch)
      return { kind: 'strategic', patch }
    } catch (error) {
      // Upstream tries again with the kind's Go type, and without one it falls back on a merge patch.
      if (hasGoType(modified.apiVersion ?? '')) throw error
    }
  }
  const { createThreeWayMergePatch } = await import('../../../api/machinery/merge-patch.ts')
  return { kind: 'merge', patch: createThreeWayMergePatch(original, to, from) }
}

async function patchLocally(current: KubeObject, kind: PatchKind, patch: JsonObject): Promise<KubeObject> {
  if (kind === 'merge') {
    const { applyMergePatch } = await import('../../../api/machinery/merge-patch.ts')
    return applyMergePatch(current, patch) as KubeObject
  }
  const { applyStrategicMergePatch } = await import('../../../api/machinery/strategic-merge-patch.ts')
  return applyStrategicMergePatch(
    current as unknown as JsonObject,
    patch,
    definitionOf(current.apiVersion ?? '', current.kind ?? '')!,
  ) as unknown as KubeObject
}

/**
 * For --force: deletes an object that cannot be patched, and recreates it. It waits for the deletion only with
 * --timeout, so a pod with a grace period is deleted and not recreated, as with the real kubectl.
 */
async function replaceByForce(
  context: CommandContext,
  info: Info,
  modified: KubeObject,
  validation: string,
  propagationPolicy: string,
): Promise<KubeObject> {
  const { flags } = context
  const grace = flags.int('grace-period')
  await deleteObject(context, info, { propagationPolicy, ...(grace >= 0 ? { gracePeriodSeconds: grace } : {}) })
  await untilNameIsFree(context, info, flags.duration('timeout'))
  const settings = { fieldManager: flags.text('field-manager'), fieldValidation: validation }
  try {
    return await createObject(context, info.resource, info.namespace, modified, settings)
  } catch (error) {
    // The new manifest could not be created, so restore the deleted object.
    await createObject(context, info.resource, info.namespace, info.object, settings).catch((failure: Error) => {
      throw new CliError(
        `An error occurred force-replacing the existing object with the newly provided one:\n\n${(error as Error).message}.\n\nAdditionally, an error occurred attempting to restore the original object:\n\n${failure.message}`,
      )
    })
    throw error
  }
}

const conflictAdvice = `
Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`

async function applyServerSide(
  context: CommandContext,
  info: Info,
  dryRun: DryRun,
  validation: string,
): Promise<Applied> {
  const { flags } = context
  if (info.name === '') throw new CliError('resource name may not be empty')
  const fieldManager = flags.changed('field-manager') ? flags.text('field-manager') : serverSideManager
  const settings = {
    dryRun: dryRun === 'server',
    fieldManager,
    fieldValidation: validation,
    force: flags.bool('force-conflicts'),
    ...(flags.text('subresource') ? { subresource: flags.text('subresource') } : {}),
  }
  const send = (): Promise<KubeObject> => patchObject(context, info, 'apply', compactJson(info.object), settings)
  let object: KubeObject
  try {
    object = await send()
  } catch (error) {
    throw error instanceof StatusError && error.reason === 'Conflict'
      ? new CliError(error.message + conflictAdvice)
      : error
  }
  const { annotationOwners, migratedManagers } = await import('../managed-fields.ts')
  for (
    let attempt = 1;
    dryRun === 'none' && !settings.subresource && migratedManagers(object, fieldManager) && attempt <= 5;
    attempt++
  ) {
    const configuration = object.metadata?.annotations?.[lastAppliedAnnotation]
    if (
      configuration !== undefined &&
      fieldManager === serverSideManager &&
      annotationOwners(object, 'Apply').length === 0
    ) {
      // Give the annotation its own field manager, so that migrating its old manager does not remove it.
      const { apiVersion, kind } = info.object
      const annotation = {
        apiVersion,
        kind,
        metadata: {
          name: info.name,
          ...(info.namespace ? { namespace: info.namespace } : {}),
          annotations: { [lastAppliedAnnotation]: configuration },
        },
      }
      object = await patchObject(context, info, 'apply', compactJson(annotation), {
        fieldManager: 'kubectl-last-applied',
        force: true,
      })
    }
    const migrated = migratedManagers(object, fieldManager)!
    try {
      await patchObject(
        context,
        info,
        'json',
        [
          { op: 'replace', path: '/metadata/managedFields', value: migrated },
          { op: 'replace', path: '/metadata/resourceVersion', value: object.metadata?.resourceVersion },
        ],
        { fieldManager },
      )
    } catch (error) {
      if (!(error instanceof StatusError) || error.reason !== 'Conflict') throw error
      object = await fetchTarget(context, info)
      continue
    }
    object = await send()
  }
  return { object, word: 'serverside-applied' }
}
