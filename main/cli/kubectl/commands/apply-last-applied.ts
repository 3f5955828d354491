import type { KubeObject } from '../../../api/machinery/object.ts'
import { CliError } from '../../common/cli-error.ts'
import type { Command } from '../command.ts'
import { configurationOf, lastAppliedAnnotation } from '../last-applied.ts'
import { printJson } from '../printing/go-json.ts'
import { markedYaml } from '../printing/marked-documents.ts'
import { jsonSpans } from '../../common/marks/json-spans.ts'
import { objectOutputFlags, operationPrinter } from '../printing/output.ts'
import { patchObject } from '../resources/objects.ts'
import { filenameFlags, missingTypesText } from '../resources/selection.ts'
import { collectInfos, fetchTarget, filesGiven, visitInfos } from '../resources/visit.ts'
import { dryRunFlag, dryRunOf, fieldManagerFlag, validateFlag, validationOf } from '../settings.ts'
import { recorded, recordFlag } from '../record.ts'
import { editUntilSaved } from './edit-session.ts'

export const viewLastAppliedCommand: Command = {
  name: 'view-last-applied',
  use: 'apply view-last-applied (TYPE [NAME | -l label] | TYPE/NAME | -f FILENAME) [options]',
  short: 'Show the manifest that was last applied',
  flags: [
    ...filenameFlags,
    { name: 'all', type: 'bool', help: 'Act on every object of these types in the namespace' },
    { name: 'output', short: 'o', type: 'string', default: 'yaml', help: 'Print as yaml or json' },
    {
      name: 'selector',
      short: 'l',
      type: 'string',
      help: 'Match by label, as in app=web, tier!=db or env in (dev,qa)',
    },
  ],
  async run(context) {
    const { flags, streams, args } = context
    const output = flags.text('output')
    if (output !== 'yaml' && output !== 'json')
      throw new CliError(
        `Unexpected -o output mode: ${output}, the flag 'output' must be one of yaml|json\nSee 'kubectl apply view-last-applied -h' for help and examples`,
      )
    if (flags.bool('all') && (args.length > 1 || args[0]?.includes('/')))
      throw new CliError('name cannot be provided when a selector is specified')
    await visitInfos(
      context,
      args,
      {
        fetch: true,
        latest: true,
        all: flags.bool('all'),
        selector: flags.text('selector'),
        missing: () => new CliError(missingTypesText),
      },
      (info) => {
        const text = info.object.metadata?.annotations?.[lastAppliedAnnotation]
        if (text === undefined) return
        const clean = JSON.parse(text) as KubeObject
        if (output === 'yaml') return streams.out(...markedYaml(clean))
        const json = printJson(clean).replaceAll(/^( +)/gm, (spaces) => ' '.repeat(spaces.length / 2))
        streams.out(json, () => jsonSpans(json))
      },
    )
  },
}

export const setLastAppliedCommand: Command = {
  name: 'set-last-applied',
  use: 'apply set-last-applied -f FILENAME [options]',
  short: 'Record a file as the last applied manifest',
  flags: [
    ...objectOutputFlags,
    filenameFlags[0]!,
    dryRunFlag,
    {
      name: 'create-annotation',
      type: 'bool',
      help: 'Add the annotation where it is missing',
    },
  ],
  async run(context) {
    const { flags } = context
    if (!filesGiven(context)) throw new CliError('must specify one of -f and -k')
    const dryRun = dryRunOf(context)
    const print = operationPrinter(context, 'configured', dryRun)
    await visitInfos(context, [], {}, async (info) => {
      const live = await fetchTarget(context, info)
      const before = live.metadata?.annotations?.[lastAppliedAnnotation]
      if (before === undefined && !flags.bool('create-annotation')) {
        throw new CliError(
          `no last-applied-configuration annotation found on resource: ${info.name}, to create the annotation, run the command with --create-annotation`,
        )
      }
      const configuration = configurationOf(info.object)
      if (before === configuration || dryRun === 'client') return print(live)
      print(
        await patchObject(
          context,
          info,
          'merge',
          { metadata: { annotations: { [lastAppliedAnnotation]: configuration } } },
          { dryRun: dryRun === 'server' },
        ),
      )
    })
  },
}

export const editLastAppliedCommand: Command = {
  name: 'edit-last-applied',
  use: 'apply edit-last-applied (RESOURCE/NAME | -f FILENAME) [options]',
  short: 'Open the last applied manifest in an editor',
  flags: [
    ...objectOutputFlags,
    ...filenameFlags,
    fieldManagerFlag('kubectl-client-side-apply'),
    validateFlag,
    recordFlag,
    { name: 'windows-line-endings', type: 'bool', help: 'Use CRLF line endings' },
  ],
  async run(context) {
    const { flags } = context
    const options = { fetch: true, latest: true, all: true, missing: () => new CliError(missingTypesText) }
    const infos = (await collectInfos(context, context.args, options)).filter(
      ({ object }) => object.metadata?.annotations?.[lastAppliedAnnotation] !== undefined,
    )
    if (infos.length === 0)
      throw new CliError(
        'no last-applied-configuration annotation found on resources, to create the annotation, use command `kubectl apply set-last-applied --create-annotation`',
      )
    const items = infos.map(
      ({ object }) => JSON.parse(object.metadata.annotations![lastAppliedAnnotation]!) as KubeObject,
    )
    const print = operationPrinter(context, 'edited')
    await editUntilSaved(context, {
      mode: 'last-applied',
      infos,
      objects: items,
      async save({ object }) {
        const info = infos.find(({ name, resource }) => name === object.metadata?.name && resource.kind === object.kind)
        if (!info) throw new CliError('At least one of apiVersion, kind and name was changed')
        const annotations = { [lastAppliedAnnotation]: configurationOf(recorded(context, object)) }
        const settings = { fieldManager: flags.text('field-manager'), fieldValidation: validationOf(context) }
        await patchObject(context, info, 'merge', { metadata: { annotations } }, settings)
        print(object)
      },
    })
  },
}
