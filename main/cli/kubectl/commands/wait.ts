import type { KubeObject } from '../../../api/machinery/object.ts'
import { CliError, ManyErrors, throwCollected } from '../../common/cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import { objectOutputFlags, operationPrinter } from '../printing/output.ts'
import { findAll, relaxedPath, valueText } from '../printing/json-path.ts'
import { filenameFlags, missingTypesText } from '../resources/selection.ts'
import { collectInfos, visitInfos, type Info, type VisitOptions } from '../resources/visit.ts'
import { isMissing, watchUntil } from '../resources/watch-until.ts'
import { missingFlag, withMistake, wrongArguments, wrongForm } from '../../common/mistake.ts'

export const waitCommand: Command = {
  name: 'wait',
  use: "wait ([-f FILENAME] | resource.group/resource.name | resource.group [(-l label | --all)]) [--for=create|--for=delete|--for condition=available|--for=jsonpath='{}'[=value]] [options]",
  short: 'Wait until objects meet a condition',
  flags: [
    ...objectOutputFlags,
    filenameFlags[0]!,
    { ...filenameFlags[1]!, default: 'true' },
    { name: 'all', type: 'bool', help: 'Act on every object of these types in the namespace' },
    {
      name: 'all-namespaces',
      short: 'A',
      type: 'bool',
      help: 'Act on all namespaces',
    },
    {
      name: 'field-selector',
      type: 'string',
      help: 'Match by field, as in status.phase=Running',
    },
    {
      name: 'for',
      type: 'array',
      help: 'Condition to wait for: create, delete, condition=NAME[=VALUE] or jsonpath={PATH}[=VALUE]',
    },
    { name: 'local', type: 'bool', help: 'Work on the file alone, without the API server' },
    {
      name: 'selector',
      short: 'l',
      type: 'string',
      help: 'Match by label, as in app=web, tier!=db or env in (dev,qa)',
    },
    {
      name: 'timeout',
      type: 'duration',
      default: '30s',
      help: 'Time limit; 0 checks once, and a negative value allows a week',
    },
  ],
  run,
}

type Condition =
  | { readonly kind: 'create' }
  | { readonly kind: 'delete' }
  | { readonly kind: 'test'; readonly test: (object: KubeObject) => boolean }

function conditionOf(text: string): Condition {
  const lower = text.toLowerCase()
  if (lower === 'delete') return { kind: 'delete' }
  if (lower === 'create') return { kind: 'create' }
  if (text.startsWith('condition=')) {
    const [type, value = 'true'] = text.slice('condition='.length).split('=') as [string, string?]
    return {
      kind: 'test',
      test: (object) => {
        const { metadata, status } = object as KubeObject & {
          metadata?: { generation?: number }
          status?: {
            observedGeneration?: number
            conditions?: { type?: string; status?: string; observedGeneration?: number }[]
          }
        }
        const condition = status?.conditions?.find((candidate) => candidate.type?.toLowerCase() === type.toLowerCase())
        if (!condition) return false
        const observed = condition.observedGeneration ?? status?.observedGeneration
        if (observed !== undefined && metadata?.generation !== undefined && observed < metadata.generation) return false
        return condition.status?.toLowerCase() === value.toLowerCase()
      },
    }
  }
  if (text.startsWith('jsonpath=')) {
    const rest = text.slice('jsonpath='.length)
    const at = rest.search(/(?<![=!<>])=(?!=)/)
    const expression = (at < 0 ? rest : rest.slice(0, at)).replace(/^'|'$/g, '')
    if (expression === '') throw new CliError('jsonpath expression cannot be empty')
    const wanted = at < 0 ? undefined : rest.slice(at + 1).replace(/^(['"])(.*)\1$/, '$2')
    if (wanted === '')
      throw new CliError(
        "jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3",
      )
    const path = relaxedPath(expression)
    return {
      kind: 'test',
      test: (object) => {
        const found = findAll(path, object, true)
        if (found.length === 0) return false
        if (found.length > 1) throw new CliError('given jsonpath expression matches more than one value')
        if (wanted === undefined) return true
        if (typeof found[0] === 'object' && found[0] !== null)
          throw new CliError('jsonpath leads to a nested object or list. Should not use maps and lists')
        return valueText(found[0]) === wanted
      },
    }
  }
  throw withMistake(new CliError(`unrecognized condition: ${JSON.stringify(text)}`), wrongForm(text, 'condition=TYPE'))
}

async function run(context: CommandContext): Promise<void> {
  const { flags, environment } = context
  const texts = context.factory.has('waitTakesSeveralConditions') ? flags.list('for') : flags.list('for').slice(-1)
  if (texts.length === 0) throw withMistake(new CliError('unrecognized condition: []'), missingFlag('for'))
  const conditions = texts.map(conditionOf)
  const givenMs = flags.duration('timeout')
  const limitMs = givenMs < 0 ? 7 * 24 * 3_600_000 : givenMs
  const end = environment.now() + limitMs
  const leftMs = (): number => Math.max(end - environment.now(), 1)
  const forDelete = conditions.some((condition) => condition.kind === 'delete')
  const forCreate = conditions.some((condition) => condition.kind === 'create')
  const print = operationPrinter(context, 'condition met', 'none', { isDeleted: forDelete })
  const visits = {
    fetch: true,
    latest: true,
    all: flags.bool('all'),
    selector: flags.text('selector'),
    fieldSelector: flags.text('field-selector'),
    allNamespaces: flags.bool('all-namespaces'),
    categories: true,
    missing: () => withMistake(new CliError(missingTypesText), wrongArguments),
  }
  if (flags.bool('local')) throw new CliError('--local cannot be used with wait, which watches the server')
  if (forCreate) await untilCreated(context, visits, end)
  let visited = 0
  const errors: unknown[] = []
  try {
    await visitInfos(context, context.args, visits, async (info) => {
      visited++
      for (const condition of conditions) print(await waitFor(context, info, condition, limitMs === 0 ? 0 : leftMs()))
    })
  } catch (error) {
    errors.push(...((error as { errors?: unknown[] }).errors ?? [error]))
  }
  const left = forDelete ? errors.filter((error) => !isMissing(error)) : errors
  throwCollected(left)
  if (visited === 0 && !forDelete && left.length === 0)
    throw withMistake(new CliError('no matching resources found'), { reason: 'no-objects' })
}

/** --for=create: polls until the named objects exist, or one matches the selector. */
async function untilCreated(context: CommandContext, visits: VisitOptions, end: number): Promise<void> {
  const { environment } = context
  for (;;) {
    try {
      if ((await collectInfos(context, context.args, visits)).length > 0) return
    } catch (error) {
      if (!(error instanceof ManyErrors ? error.errors : [error]).every(isMissing)) throw error
    }
    if (environment.now() >= end)
      throw withMistake(new CliError('timed out waiting for the condition'), { reason: 'timeout' })
    await environment.sleep(Math.min(500, end - environment.now()))
  }
}

function timedOut(info: Info): CliError {
  return withMistake(new CliError(`timed out waiting for the condition on ${info.resource.plural}/${info.name}`), {
    reason: 'timeout',
  })
}

async function waitFor(context: CommandContext, info: Info, condition: Condition, leftMs: number): Promise<KubeObject> {
  if (condition.kind === 'create') return info.object
  if (leftMs === 0) {
    const met = condition.kind === 'test' && condition.test(info.object)
    if (!met)
      throw condition.kind === 'delete'
        ? new CliError(`condition not met for ${info.resource.plural}/${info.name}`)
        : timedOut(info)
    return info.object
  }
  let last: KubeObject = info.object
  const met = await watchUntil(context, info, leftMs, (object) => {
    last = object ?? last
    if (condition.kind === 'delete')
      return object === undefined || object.metadata?.uid !== info.object.metadata?.uid ? 'done' : 'continue'
    // A deleted object may come back under the same name.
    return object && condition.test(object) ? 'done' : 'continue'
  })
  if (!met) throw timedOut(info)
  return last
}
