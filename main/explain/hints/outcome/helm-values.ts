/** Values that a chart does not read, and those that an upgrade has dropped. */
import { useOf, withWords, type Reading } from '../../../api/machinery/flags/reading.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import type { Chart } from '../../../cli/helm/chart/chart.ts'
import { computeValues } from '../../../cli/helm/chart/coalesce.ts'
import type { Rendering } from '../../../cli/helm/machine.ts'
import { toJson } from '../../../cli/helm/values.ts'
import { prose, withFullStop } from '../../../text/marked-text.ts'
import { fieldAt, overlaps } from '../../objects/field-path.ts'
import { code, didYouMean, listOf, only, state, syntax, type Advice } from '../base/advice.ts'
import { firstOf } from '../base/first-of.ts'

type Path = readonly string[]

const keysMax = 200
const decoder = new TextDecoder()

/** Lists the path of each value. A list counts as one value. */
const pathsIn = (values: unknown, path: Path = []): Path[] =>
  isObject(values) && Object.keys(values).length > 0
    ? Object.entries(values).flatMap(([key, value]) => pathsIn(value, [...path, key]))
    : [path]

/** Lists the values that a chart may read, each with all below it. A template that passes on `.Values` may read any. */
function readPaths(chart: Chart): Path[] {
  // `tpl` can render a value or a file.
  const texts = [...chart.raw].filter(([name]) => !name.startsWith('charts/')).map(([, bytes]) => bytes)
  const own = [...texts, ...chart.templates.values()].flatMap((bytes) =>
    [...decoder.decode(bytes).matchAll(/[."]Values\b((?:\.(?!AsMap)\w+)*)/g)].map(([, keys = '']) =>
      keys.split('.').slice(1),
    ),
  )
  const below = chart.subcharts.flatMap((sub) =>
    // A library's templates run with its parent's values.
    readPaths(sub).flatMap((path) => [
      [sub.metadata.name, ...path],
      ...(sub.metadata.type === 'library' ? [path] : []),
    ]),
  )
  // A subchart that is turned off is no longer among the dependencies, but still in the chart's files.
  const declared = decoder.decode(chart.raw.get('Chart.yaml')).match(/^dependencies:[^]*/m)?.[0] ?? ''
  const switches = [...declared.matchAll(/condition:\s*["']?([\w.,-]+)/g)].flatMap(([, each = '']) =>
    each.split(',').map((path) => path.split('.')),
  )
  const absent = [...declared.matchAll(/(?:name|alias):\s*["']?([\w-]+)/g)]
    .map(([, name = '']) => name)
    .filter((name) => !chart.subcharts.some(({ metadata }) => metadata.name === name))
  return [
    ...own,
    ...below,
    ...switches,
    ...absent.map((name) => [name]),
    ...(declared || below.length > 0 ? [['global'], ['tags']] : []),
  ]
}

/** Finds the chart's value that a key was meant for: a typo, the same name in another place, or another ending. */
function meantKey(key: string, known: readonly string[]): string | undefined {
  const tail = (text: string): string => text.replace(/.*\./, '').toLowerCase()
  const stem = key.toLowerCase().replace(/s$/, '')
  return (
    only(nearestNames(key, known)) ??
    only(known.filter((each) => each.endsWith(`.${key}`) || key.endsWith(`.${each}`))) ??
    only(known.filter((each) => stem.length > 3 && each.toLowerCase().startsWith(stem))) ??
    only(known.filter((each) => each.replaceAll('.', '').toLowerCase() === key.replace(/[._-]/g, '').toLowerCase())) ??
    only(known.filter((each) => tail(each) === tail(key)))
  )
}

/** Turns the correction of an installation into an upgrade, because the release exists by now. */
function asUpgrade(reading: Reading, argv: readonly string[]): readonly string[] | undefined {
  const [command] = reading.path
  if (command?.text !== 'install' || useOf(reading, 'dry-run')) return argv
  return reading.args.length === 2 && !useOf(reading, 'replace') ? argv.with(command.index, 'upgrade') : undefined
}

function unread(reading: Reading, { chart, values, manifest, previous }: Rendering): Advice | undefined {
  const given = pathsIn(values)
    .filter((path) => path.length > 0 && fieldAt(previous?.values, path) === undefined)
    .slice(0, keysMax)
  if (given.length === 0 || toJson(values).includes('.Values')) return undefined
  const read = readPaths(chart)
  const isRead = (path: Path): boolean => read.some((each) => overlaps(each, path))
  const defaults = computeValues(chart, {})
  const lost = given.find((path) => !isRead(path) && fieldAt(defaults, path) === undefined)
  if (lost) {
    const key = lost.join('.')
    const meant = meantKey(
      key,
      pathsIn(defaults)
        .filter(isRead)
        .map((path) => path.join('.')),
    )
    const problem = prose`No template in the chart reads ${code(key)}, so it changed nothing`
    if (!meant) return state(prose`${problem}. Run ${code('helm show values')} to list the chart's values`)
    const argv = reading.argv.map((word) =>
      word.replace(/(?<=^|,|^--set[\w-]*=)[^,=]+(?==)/g, (each) => (each === key ? meant : each)),
    )
    return state(
      prose`${problem}. ${didYouMean(meant)}`,
      argv.join() === reading.argv.join() ? undefined : asUpgrade(reading, argv),
    )
  }
  const computed = computeValues(chart, values)
  return firstOf(given, (path) => {
    const gates = path.map((_, at) => [...path.slice(0, at), 'enabled']).slice(1)
    const gate = gates.find((each) => fieldAt(computed, each) === false && fieldAt(values, each) === undefined)
    const value = fieldAt(values, path)
    const isUnused = previous
      ? previous.manifest === manifest || (typeof value === 'string' && !manifest.includes(value))
      : typeof value !== 'string' || !manifest.includes(value)
    if (!gate || !isUnused || value === fieldAt(defaults, path) || !useOf(reading, 'set')?.value) return undefined
    const text = prose`${code(path.join('.'))} has no effect while ${code(gate.join('.'))} is ${code('false')}. Set that to ${code('true')} as well`
    return state(text, asUpgrade(reading, withWords(reading, '--set', `${gate.join('.')}=true`)))
  })
}

/** Finds the earlier values that an upgrade has lost. With any new value, it starts again from the chart's defaults. */
function dropped(reading: Reading, { chart, values, previous }: Rendering): Advice | undefined {
  if (!previous || useOf(reading, 'reset-values') || useOf(reading, 'values') || useOf(reading, 'dry-run'))
    return undefined
  const read = readPaths(chart)
  const lost = pathsIn(previous.values).filter(
    (path) =>
      path.length > 0 &&
      fieldAt(values, path) === undefined &&
      read.some((each) => overlaps(each, path)) &&
      String(fieldAt(previous.values, path)) !== String(fieldAt(chart.values, path)),
  )
  if (lost.length === 0) return undefined
  const text = prose`The upgrade dropped what you had set earlier for ${listOf(lost.map((path) => path.join('.')))}. An upgrade with ${code('--set')} starts from the chart's defaults, unless you add ${code('--reuse-values')}`
  // That flag would now reuse the values of this revision, so the correction gives the old ones again.
  const pairs = lost.map((path) => [path.join('.'), fieldAt(previous.values, path)] as const)
  const isPlain =
    lost.length <= 5 &&
    lost.flat().every((key) => /^[\w-]+$/.test(key) && !/pass|secret|token|key/i.test(key)) &&
    pairs.every(
      ([, value]) => typeof value !== 'object' && /^[\w./:-]+$/.test(String(value as string | number | boolean)),
    )
  const words = pairs.flatMap(([key, value]) => [
    typeof value === 'string' && /^(?:\d+|true|false|null)$/.test(value) ? '--set-string' : '--set',
    `${key}=${String(value)}`,
  ])
  return state(text, isPlain ? withWords(reading, ...words) : undefined)
}

/** Finds a new default of the chart that an earlier value hides. Without any new value, an upgrade keeps those. */
function hidden(reading: Reading, { chart, values, manifest, previous }: Rendering): Advice | undefined {
  if (previous?.manifest !== manifest || reading.flags.some(({ flag }) => /^(?:set|values|re)/.test(flag?.name ?? '')))
    return undefined
  const text = (source: unknown, path: Path): string => toJson(fieldAt(source, path) ?? null)
  const path = pathsIn(chart.values).find(
    (each) =>
      text(chart.values, each) !== text(previous.defaults, each) &&
      fieldAt(values, each) !== undefined &&
      text(values, each) !== text(chart.values, each),
  )
  if (!path) return undefined
  return state(
    prose`The chart's new default for ${code(path.join('.'))} changed nothing, because the release kept the value that you set earlier. Set the new value yourself, or drop all earlier values with ${code('--reset-values')}`,
  )
}

/** Finds `.Values.` before a key in the typed words. Helm drops such a key, so the values do not show it. */
function prefixed(reading: Reading): Advice | undefined {
  const prefix = /(?<=^|,|^--set[\w-]*=)\.?Values\.(?=[\w.-]+=)/g
  const argv = reading.argv.map((word) => word.replace(prefix, ''))
  if (argv.join() === reading.argv.join()) return undefined
  return syntax(
    prose`This value changed nothing, because ${code('.Values.')} belongs only in templates. Remove it from the value's name`,
    asUpgrade(reading, argv),
  )
}

export function valuesAdvice(reading: Reading, rendering: Rendering): Advice | undefined {
  const [unused, lost] = [prefixed(reading) ?? unread(reading, rendering), dropped(reading, rendering)]
  if (!unused || !lost) return unused ?? lost ?? hidden(reading, rendering)
  const restored = lost.argv?.slice(reading.argv.length)
  return state(
    prose`${withFullStop(unused.text)} ${lost.text}`,
    unused.argv && restored && [...unused.argv, ...restored],
  )
}
