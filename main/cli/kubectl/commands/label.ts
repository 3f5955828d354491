import type { Flag } from '../../../api/machinery/flags/flag.ts'
import { isLabelValue, isQualifiedName } from '../../../api/machinery/names.ts'
import { createMergePatch } from '../../../api/machinery/merge-patch.ts'
import type { JsonObject } from '../../../api/machinery/json-value.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { CliError } from '../../common/cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import { objectFormats, objectOutputFlags, objectPrinter, operationPrinter } from '../printing/output.ts'
import { patchObject } from '../resources/objects.ts'
import { filenameFlags, missingTypesText } from '../resources/selection.ts'
import { checkAllAlone, filesGiven, impliesOneObject, visitInfos } from '../resources/visit.ts'
import { dryRunFlag, dryRunOf, fieldManagerFlag } from '../settings.ts'
import { changeCauseAnnotation, recorded, recordFlag } from '../record.ts'
import { withMistake, wrongArguments } from '../../common/mistake.ts'
import { metadataMap } from '../metadata-maps.ts'

const flags: readonly Flag[] = [
  ...objectOutputFlags,
  ...filenameFlags,
  dryRunFlag,
  recordFlag,
  { name: 'all', type: 'bool', help: 'Act on every object of these types in the namespace' },
  { name: 'all-namespaces', short: 'A', type: 'bool', help: 'Act on all namespaces' },
  {
    name: 'field-selector',
    type: 'string',
    help: 'Match by field, as in status.phase=Running',
  },
  { name: 'list', type: 'bool', help: 'Print the current labels or annotations' },
  { name: 'local', type: 'bool', help: 'Work on the file alone, without the API server' },
  {
    name: 'overwrite',
    type: 'bool',
    help: 'Allow existing values to be replaced',
  },
  {
    name: 'resource-version',
    type: 'string',
    help: 'Proceed only if the object is at this resourceVersion',
  },
  {
    name: 'selector',
    short: 'l',
    type: 'string',
    help: 'Match by label, as in app=web, tier!=db or env in (dev,qa)',
  },
]

export const labelCommand: Command = {
  name: 'label',
  use: 'label [--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [--resource-version=version] [options]',
  short: 'Add, change or remove labels',
  flags: [...flags, fieldManagerFlag('kubectl-label')],
  run: (context) => change(context, 'label'),
}

export const annotateCommand: Command = {
  name: 'annotate',
  use: 'annotate [--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [--resource-version=version] [options]',
  short: 'Add, change or remove annotations',
  flags: [...flags, fieldManagerFlag('kubectl-annotate')],
  run: (context) => change(context, 'annotation'),
}

interface Changes {
  readonly set: Readonly<Record<string, string>>
  readonly remove: readonly string[]
}

/** Splits the arguments into resources and the trailing changes (`a=b` or `a-`). */
function splitArguments(args: readonly string[], what: string): { resources: string[]; words: string[] } {
  const resources: string[] = []
  const words: string[] = []
  for (const arg of args) {
    const isChange = arg.includes('=') || (arg.endsWith('-') && arg !== '-')
    if (isChange) words.push(arg)
    else if (words.length > 0)
      throw withMistake(new CliError(`all resources must be specified before ${what} changes: ${arg}`), wrongArguments)
    else resources.push(arg)
  }
  return { resources, words }
}

function parseChanges(words: readonly string[], what: 'label' | 'annotation'): Changes {
  const set: Record<string, string> = {}
  const remove: string[] = []
  for (const word of words) {
    const at = word.indexOf('=')
    if (at >= 0) {
      if (what === 'label') {
        const key = word.slice(0, at)
        const problems = isQualifiedName(key)
        if (problems.length > 0) throw new CliError(`invalid label key ${JSON.stringify(word)}: ${problems.join('; ')}`)
        const bad = isLabelValue(word.slice(at + 1))
        if (bad.length > 0) throw new CliError(`invalid label value: ${JSON.stringify(word)}: ${bad.join('; ')}`)
      } else if (at === 0) throw new CliError(`invalid annotation format: ${word}`)
      set[word.slice(0, at)] = word.slice(at + 1)
    } else remove.push(word.slice(0, -1))
  }
  for (const key of remove)
    if (key in set)
      throw new CliError(
        `can not both modify and remove ${what === 'label' ? 'a label' : 'an annotation'} in the same command`,
      )
  return { set, remove }
}

async function change(context: CommandContext, what: 'label' | 'annotation'): Promise<void> {
  const { flags: given, streams } = context
  const { resources, words } = splitArguments(context.args, what)
  checkAllAlone(context)
  if (given.bool('list') && given.text('output'))
    throw new CliError('--list and --output may not be specified together')
  const example = what === 'label' ? 'pod' : 'rsrc'
  if (given.bool('local') && resources.length > 0)
    throw new CliError(
      `can only use local files by -f ${example}.yaml or --filename=${example}.json when --local=true is set`,
    )
  if (given.bool('local') && !filesGiven(context))
    throw new CliError(`one or more files must be specified as -f ${example}.yaml or --filename=${example}.json`)
  if (resources.length === 0 && !filesGiven(context))
    throw withMistake(
      new CliError(`one or more resources must be specified as <resource> <name> or <resource>/<name>`),
      wrongArguments,
    )
  if (words.length === 0 && !given.bool('list'))
    throw withMistake(new CliError(`at least one ${what} update is required`), wrongArguments)
  const changes = parseChanges(words, what)
  const dryRun = dryRunOf(context)
  const field = what === 'label' ? 'labels' : 'annotations'
  const overwrite = given.bool('overwrite')
  const printObject = objectPrinter(context, objectFormats)
  const one = impliesOneObject(context, resources)
  const resourceVersion = given.text('resource-version')
  if (resourceVersion && !one) throw new CliError('--resource-version may only be used with a single resource')
  const writes = dryRun !== 'client' && !given.bool('local') && !given.bool('list')
  const selection = {
    all: given.bool('all'),
    selector: given.text('selector'),
    fieldSelector: given.text('field-selector'),
    allNamespaces: given.bool('all-namespaces'),
    fetch: !given.bool('local'),
    latest: !given.bool('local'),
    local: given.bool('local'),
    categories: true,
    missing: () => withMistake(new CliError(missingTypesText), wrongArguments),
  }
  await visitInfos(context, resources, selection, async (info) => {
    const before = metadataMap(info.object, field)
    const taken = Object.keys(changes.set)
      .sort()
      .filter((key) => before[key] !== undefined && before[key] !== changes.set[key])
      .filter((key) => what === 'label' || key !== changeCauseAnnotation)
    if (!overwrite && taken.length > 0) {
      const texts = taken.map((key) => `'${key}' already has a value (${before[key]})`)
      throw withMistake(
        new CliError(
          what === 'label'
            ? `${texts[0]!}, and --overwrite is false`
            : `--overwrite is false but found the following declared annotation(s): ${texts.join('; ')}`,
        ),
        { reason: 'already-set', key: taken[0] ?? '' },
      )
    }
    if (what === 'label' && writes)
      for (const key of changes.remove) if (!(key in before)) streams.out(`label ${JSON.stringify(key)} not found.\n`)
    const after: Record<string, string> = { ...before, ...changes.set }
    for (const key of changes.remove) delete after[key]
    const { resourceVersion: _, ...unversioned } = info.object.metadata ?? {}
    const changed = {
      ...info.object,
      metadata: { ...info.object.metadata, [field]: after, ...(resourceVersion ? { resourceVersion } : {}) },
    } as KubeObject
    const added = Object.keys(changes.set).some((key) => before[key] !== changes.set[key])
    const removed = changes.remove.some((key) => key in before)
    let shown = changed
    if (writes && (added || removed || what === 'annotation')) {
      const from = resourceVersion ? { ...info.object, metadata: unversioned } : info.object
      const to = changeCauseAnnotation in changes.set ? changed : recorded(context, changed)
      const patch = createMergePatch(from as unknown as JsonObject, to as unknown as JsonObject)
      const answer = await patchObject(context, info, 'merge', patch, {
        dryRun: dryRun === 'server',
        fieldManager: given.text('field-manager'),
      })
      shown = what === 'annotation' ? answer : to
    }
    if (given.bool('list')) {
      if (!one) streams.out(`Listing ${field} for ${info.resource.kind}.${info.resource.group}/${info.name}:\n`)
      for (const key of Object.keys(after).sort()) streams.out(`${one ? '' : ' '}${key}=${after[key]}\n`)
    } else if (printObject) streams.out(...printObject(shown))
    else {
      const word = added && removed ? 'modified' : added ? 'labeled' : removed ? 'unlabeled' : 'not labeled'
      operationPrinter(context, what === 'annotation' ? 'annotated' : word, dryRun)(shown)
    }
  })
}
