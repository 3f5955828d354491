import type { Flag } from '../../../api/machinery/flags/flag.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { CliError } from '../../common/cli-error.ts'
import type { CommandContext } from '../command.ts'
import { sprintf } from '../../../api/machinery/go-template/sprintf.ts'
import type { DryRun } from '../settings.ts'
import { customColumns, customColumnsOfFile } from './custom-columns.ts'
import { goTemplatePrinter } from './go-template.ts'
import { inheritStructOrder } from './go-json.ts'
import { markedJson, markedKyaml, markedYaml } from './marked-documents.ts'
import { refuseLargeInteger } from './large-integers.ts'
import { compileJsonPath, printJsonPath, type JsonPathTemplate } from './json-path.ts'
import { fileLines, fileText } from '../../common/file-text.ts'
import { withMistake, unknownChoice } from '../../common/mistake.ts'
import { objectMeaning } from '../../common/marks/meanings.ts'
import { joined, marked, type Printed } from '../../common/marks/printed.ts'

export const objectFormats: readonly string[] = [
  'go-template',
  'go-template-file',
  'json',
  'jsonpath',
  'jsonpath-as-json',
  'jsonpath-file',
  'kyaml',
  'name',
  'template',
  'templatefile',
  'yaml',
]
const tableFormats = [...objectFormats, 'custom-columns', 'custom-columns-file', 'wide'].sort()

/** The object formats, in the order that the help lists them. */
const shownFormats =
  'json, yaml, kyaml, name, go-template, go-template-file, template, templatefile, jsonpath, jsonpath-as-json, jsonpath-file'

const shared: readonly Flag[] = [
  {
    name: 'show-managed-fields',
    type: 'bool',
    help: 'Include managedFields in JSON and YAML',
  },
  {
    name: 'template',
    type: 'string',
    help: 'Template text or file for the go-template formats',
  },
  {
    name: 'allow-missing-template-keys',
    type: 'bool',
    default: 'true',
    help: 'Ignore missing fields in templates instead of failing',
  },
]

/** Output flags for commands that also print tables. */
export const outputFlags: readonly Flag[] = [
  {
    name: 'output',
    short: 'o',
    type: 'string',
    help: `How to print the result (${shownFormats}, custom-columns, custom-columns-file, wide).`,
  },
  ...shared,
]

/** Output flags for commands that print either a one-line result or the object. */
export const objectOutputFlags: readonly Flag[] = [
  { name: 'output', short: 'o', type: 'string', help: `How to print the result (${shownFormats}).` },
  ...shared,
]

export type ObjectPrinter = (object: KubeObject) => Printed

/** Returns the printer for -o, or undefined for table output. Throws kubectl's error for an unknown format. */
export function objectPrinter(
  context: CommandContext,
  known: readonly string[] = tableFormats,
): ObjectPrinter | undefined {
  const print = formatPrinter(context, known)
  if (!print || context.flags.text('output') === 'name') return print
  return (object) => {
    refuseLargeInteger(object)
    return print(object)
  }
}

function formatPrinter(context: CommandContext, known: readonly string[]): ObjectPrinter | undefined {
  const { flags } = context
  const template = flags.has('template') && flags.text('template') !== ''
  const output = template && !(flags.changed('output') && flags.text('output')) ? 'go-template' : flags.text('output')
  if (output === '' || (output === 'wide' && known.includes('wide'))) return undefined
  const at = output.indexOf('=')
  const takesArgument = at < 0 || templated.test(output)
  const format = at < 0 ? output.toLowerCase() : output.slice(0, at)
  if (!known.includes(format) || !takesArgument) throw unknownFormat(output, known)
  const argument = (at < 0 ? '' : output.slice(at + 1)) || (flags.has('template') ? flags.text('template') : '')
  const allowMissing = !flags.has('allow-missing-template-keys') || flags.bool('allow-missing-template-keys')
  const clean = (object: KubeObject): KubeObject =>
    flags.has('show-managed-fields') && flags.bool('show-managed-fields') ? object : withoutManagedFields(object)
  let printed = 0
  switch (format) {
    case 'json':
      return (object) => markedJson(clean(object))
    case 'yaml':
      return (object) => joined([printed++ > 0 ? '---\n' : '', markedYaml(clean(object))])
    case 'name':
      return (object) => joined(itemsOf(object).flatMap((item) => [linkedName(context, item), '\n']))
    case 'kyaml':
      return (object) => markedKyaml(clean(object))
    case 'jsonpath':
    case 'jsonpath-as-json':
    case 'jsonpath-file': {
      const given = templateOf(context, format, argument)
      const template = compileJsonPath(given)
      return (object) => [
        jsonPathText(template, object, { asJson: format === 'jsonpath-as-json', allowMissing }, given),
      ]
    }
    case 'go-template':
    case 'template':
    case 'go-template-file':
    case 'templatefile': {
      const print = goTemplatePrinter(
        templateOf(context, format, argument),
        allowMissing,
        (text) => context.streams.out(text),
        context.environment.templateStepsMax,
      )
      return (object) => [print(object)]
    }
    default: {
      const given = flags.text('template') && at < 0 ? '' : argument
      if (given === '') throw new CliError('custom-columns format specified but no custom columns given')
      const noHeaders = flags.has('no-headers') && flags.bool('no-headers')
      const print =
        format === 'custom-columns'
          ? customColumns(given, noHeaders)
          : customColumnsOfFile(fileLines(templateFile(context, given, 'template'), given))
      return (object) => print(itemsOf(object))
    }
  }
}

/** Evaluates a JSONPath template. On failure, throws upstream's verbose debugging message. */
function jsonPathText(
  template: JsonPathTemplate,
  object: KubeObject,
  options: Parameters<typeof printJsonPath>[2],
  given: string,
): string {
  try {
    return printJsonPath(template, object, options)
  } catch (error) {
    if (!(error instanceof CliError)) throw error
    throw new CliError(
      `error executing jsonpath ${quote(given)}: Error executing template: ${error.message}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${given}\n\tobject given to jsonpath engine was:\n\t\t${sprintf('%#v', [object])}\n\n\n`,
    )
  }
}

const templated =
  /^(go-template|go-template-file|template|templatefile|jsonpath|jsonpath-as-json|jsonpath-file|custom-columns|custom-columns-file)=/

/** Builds kubectl's error for an unsupported output format. */
export function unknownFormat(output: string, known: readonly string[]): CliError {
  return withMistake(
    new CliError(
      `unable to match a printer suitable for the output format "${output}", allowed formats are: ${known.join(',')}`,
    ),
    unknownChoice('output format', output.replace(/=.*/s, ''), known),
  )
}

/** Returns the inline template, or the content of the template file. */
function templateOf(context: CommandContext, format: string, argument: string): string {
  if (argument === '') throw new CliError('template format specified but no template given')
  return format.endsWith('file') ? fileText(templateFile(context, argument, '--template'), argument) : argument
}

function templateFile({ factory }: CommandContext, path: string, what: string): Uint8Array {
  try {
    return factory.connector.readFileNow(path)
  } catch (error) {
    throw new CliError(`error reading ${what} ${path}, ${(error as Error).message}`)
  }
}

/** Prints the result of an operation, such as `deployment.apps/nginx created (dry run)`, or the object if -o is set. */
export function operationPrinter(
  context: CommandContext,
  operation: string,
  dryRun: DryRun = 'none',
  { isDeleted = false } = {},
): (object: KubeObject) => void {
  const print = objectPrinter(context, objectFormats)
  const suffix = `${operation === '' ? '' : ` ${operation}`}${dryRun === 'client' ? ' (dry run)' : dryRun === 'server' ? ' (server dry run)' : ''}`
  return (object) => {
    const printed = print?.(object) ?? joined([linkedName(context, object), suffix, '\n'])
    if (isDeleted) context.streams.out(printed[0])
    else context.streams.out(...printed)
  }
}

/** `nameOf`, as a link to the object unless the command stores nothing. */
export const linkedName = ({ flags }: CommandContext, object: KubeObject): Printed =>
  marked(nameOf(object), () => {
    const isLocal = flags.has('local') && flags.bool('local')
    const isDryRun = flags.has('dry-run') && flags.text('dry-run') !== 'none'
    return isLocal || isDryRun ? undefined : objectMeaning(object, object.metadata)
  })

function itemsOf(object: KubeObject): KubeObject[] {
  const list = object as KubeObject & { items?: KubeObject[] }
  return list.kind === 'List' && list.items ? list.items : [object]
}

/** Formats an object's type and name, such as `deployment.apps/nginx`. */
export function nameOf(object: KubeObject): string {
  const group = (object.apiVersion ?? '').includes('/') ? object.apiVersion!.split('/')[0]! : ''
  const kind = (object.kind ?? '').toLowerCase()
  return `${group === '' ? kind : `${kind}.${group}`}/${object.metadata?.name || '<unknown>'}`
}

function withoutManagedFields(object: KubeObject): KubeObject {
  const list = object as KubeObject & { items?: KubeObject[] }
  if (list.items)
    return inheritStructOrder({ ...list, items: list.items.map(withoutManagedFields) } as KubeObject, object)
  if (!object.metadata?.managedFields) return object
  const { managedFields: _, ...metadata } = object.metadata
  return inheritStructOrder({ ...object, metadata }, object)
}
