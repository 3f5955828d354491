import { definitionOf } from '../../common/built-in-schema.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { isObject, type JsonObject } from '../../../api/machinery/json-value.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { StatusError } from '../../../api/machinery/status-error.ts'
import { CliError } from '../../common/cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import { compactJson } from '../printing/go-json.ts'
import { objectFormats, objectOutputFlags, objectPrinter, operationPrinter } from '../printing/output.ts'
import { patchObject, patchTypes, type PatchKind } from '../resources/objects.ts'
import { filenameFlags, missingTypesText } from '../resources/selection.ts'
import { fetchTarget, visitInfos } from '../resources/visit.ts'
import { dryRunFlag, dryRunOf, fieldManagerFlag } from '../settings.ts'
import { fileLines } from '../../common/file-text.ts'
import { recordFlag, recordPatch } from '../record.ts'
import { missingFlag, unknownChoice, withMistake, wrongArguments } from '../../common/mistake.ts'

export const patchCommand: Command = {
  name: 'patch',
  use: 'patch (-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE] [options]',
  short: 'Change part of an object with a patch',
  flags: [
    ...objectOutputFlags,
    ...filenameFlags,
    dryRunFlag,
    recordFlag,
    fieldManagerFlag('kubectl-patch'),
    {
      name: 'local',
      type: 'bool',
      help: 'Work on the file alone, without the API server',
    },
    { name: 'patch', short: 'p', type: 'string', help: 'Patch text, as JSON or YAML' },
    { name: 'patch-file', type: 'string', help: 'Read the patch from this file' },
    {
      name: 'subresource',
      type: 'string',
      help: 'Act on this subresource, such as status',
    },
    {
      name: 'type',
      type: 'string',
      default: 'strategic',
      help: 'Patch format: [json merge strategic]',
    },
  ],
  async run(context) {
    const { flags } = context
    if (flags.text('patch') && flags.text('patch-file'))
      throw new CliError('cannot specify --patch and --patch-file together')
    if (!flags.text('patch') && !flags.text('patch-file'))
      throw withMistake(
        new CliError('must specify --patch or --patch-file containing the contents of the patch'),
        missingFlag('patch', 'patch-file'),
      )
    if (flags.bool('local') && context.args.length > 0)
      throw new CliError('cannot specify --local and server resources')
    const kind = flags.text('type').toLowerCase()
    if (!['json', 'merge', 'strategic'].includes(kind))
      throw withMistake(
        new CliError(`--type must be one of [json merge strategic], not ${JSON.stringify(flags.text('type'))}`),
        unknownChoice('--type', flags.text('type'), ['json', 'merge', 'strategic']),
      )
    const dryRun = dryRunOf(context)
    const printObject = objectPrinter(context, objectFormats)
    const text = flags.text('patch') || (await patchFile(context))
    const { parseYaml } = await import('../../../api/machinery/codec/yaml.ts')
    const { DecodeError } = await import('../../../api/machinery/codec/json.ts')
    let body: string
    try {
      // A patch that looks like JSON is sent unparsed, for the server to validate.
      body = /^\s*\{/.test(text) ? text : compactJson(parseYaml(text))
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error
      throw new CliError(
        `unable to parse ${JSON.stringify(text)}: ${error.message.replace('error converting YAML to JSON: ', '')}`,
      )
    }
    const subresource = flags.text('subresource')
    const here = flags.bool('local') || dryRun === 'client'
    const options = {
      local: flags.bool('local'),
      missing: () => withMistake(new CliError(missingTypesText), wrongArguments),
    }
    const settings = { dryRun: dryRun === 'server', fieldManager: flags.text('field-manager'), subresource }
    await visitInfos(context, context.args, options, async (info) => {
      const before = info.source ? info.object : await fetchTarget(context, info, subresource)
      let after = here
        ? await patchLocally(before, kind as PatchKind, parseYaml(body, 'last wins'))
        : await patchObject(context, info, kind as PatchKind, body, settings).catch((error: unknown) => {
            if (!(error instanceof StatusError) || error.reason !== 'UnsupportedMediaType') throw error
            const { group, version, kind: type } = info.resource
            throw new CliError(
              `${patchTypes[kind as PatchKind]} is not supported by ${group}/${version}, Kind=${type}: ${error.message}`,
            )
          })
      const word = jsonEqual(before, after) ? 'patched (no change)' : 'patched'
      const record = recordPatch(context)
      if (record && !here) after = await patchObject(context, info, 'merge', record, settings)
      if (printObject) context.streams.out(...printObject(after))
      else operationPrinter(context, word)(after)
    })
  },
}

async function patchFile({ flags, factory }: CommandContext): Promise<string> {
  const path = flags.text('patch-file')
  const bytes = await factory.connector.readFile(path).catch((error: Error) => {
    throw new CliError(`unable to read patch file: ${error.message}`)
  })
  return fileLines(bytes, path)
}

async function patchLocally(object: KubeObject, kind: PatchKind, patch: unknown): Promise<KubeObject> {
  if (kind === 'json') return (await import('../../../api/machinery/json-patch.ts')).applyJsonPatch(object, patch)
  if (!isObject(patch)) throw new CliError('the patch is empty or not an object')
  const definition = definitionOf(object.apiVersion ?? '', object.kind ?? '')
  if (kind !== 'merge' && !definition)
    throw new CliError(
      `strategic merge patch is not supported for ${object.apiVersion}, Kind=${object.kind} locally, try --type merge`,
    )
  if (kind === 'merge' || !definition)
    return (await import('../../../api/machinery/merge-patch.ts')).applyMergePatch(object, patch) as KubeObject
  return (await import('../../../api/machinery/strategic-merge-patch.ts')).applyStrategicMergePatch(
    object as unknown as JsonObject,
    patch,
    definition,
  ) as unknown as KubeObject
}
