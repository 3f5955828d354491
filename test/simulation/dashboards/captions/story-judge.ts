import { plural } from '../../../../main/text/plural.ts'
import { byCode } from '../../../support/facts.ts'
import type { ApiChange, Judge } from './reading.ts'

const replicas = (object: ApiChange['previous']): unknown => object?.spec?.replicas
const isReady = (pod: ApiChange['previous']): boolean =>
  pod?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false

type Holds = (change: ApiChange) => boolean
const hasPhase =
  (phase: string): Holds =>
  ({ object }) =>
    object.status.phase === phase

/** By a step's type and variant: the word in its title, and the change that it claims. */
const outcomes: Record<string, readonly [RegExp, Holds]> = {
  created: [/^(stored|created)$/, ({ type }) => type === 'ADDED'],
  deleted: [/^deleted$/, ({ type }) => type === 'DELETED'],
  terminating: [
    /^terminating$/,
    ({ object, previous }) => !!object.metadata.deletionTimestamp && !previous?.metadata.deletionTimestamp,
  ],
  bound: [/^scheduled$/, ({ object, previous }) => !!object.spec.nodeName && !!previous && !previous.spec.nodeName],
  unschedulable: [
    /^unschedulable$/,
    ({ object }) => object.status.conditions?.some(({ reason }) => reason === 'Unschedulable') ?? false,
  ],
  'node Ready': [/^Ready$/, ({ object, previous }) => isReady(object) && !isReady(previous)],
  'phase Ready': [/^Ready$/, ({ object, previous }) => isReady(object) && !isReady(previous)],
  'phase not ready': [/^not ready$/, ({ object, previous }) => !isReady(object) && isReady(previous)],
  'phase Succeeded': [/^Succeeded$/, hasPhase('Succeeded')],
  'phase Failed': [/^Failed$/, hasPhase('Failed')],
  'scaled up': [
    /^(scaled up|updated)$/,
    ({ object, previous }) => Number(replicas(object)) > Number(replicas(previous)),
  ],
  'scaled down': [
    /^(scaled down|updated)$/,
    ({ object, previous }) => Number(replicas(object)) < Number(replicas(previous)),
  ],
}
/** The other judges have these, or the API's history does not. */
const otherTypes =
  `command requested rejected relayed answered reviewed mutated charged committed proposed endpoints admitted
  held synced shut-down called edited loaded rules routes resolved picked arrived connected blocked allowed cloud decided
  unattended resumed noted updated finalizer-added finalizer-removed status warning adopted released exited waiting node
  cordoned uncordoned tainted untainted reached none lookup service masquerade policy listener lost answer`
    .split(/\s+/)
    .map((type) => type.replace('-', ' '))

export const judge: Judge = ({ story, command, step, at, changes, check, claim }) => {
  const known = changes.filter(({ time }) => time >= (command?.startedAt ?? 0) && time <= (at ?? Infinity) + 50)
  if (!step) {
    const { steps } = story
    if (!command || at !== undefined) return
    const told = steps.map(({ title }) => title).join(', ')
    const isRejected = steps.some(({ type, failed }) => type === 'rejected' && failed)
    check(told, !isRejected || command.exitCode !== 0, 'the command succeeded')
    check(
      told,
      command.exitCode === 0 || steps.length === 0 || steps.some(({ failed }) => failed),
      `the command failed: ${command.output}`,
    )
    return
  }
  const code = `${step.type} ${step.variant ?? ''}`.trim()
  if (otherTypes.includes(step.type) && !Object.hasOwn(outcomes, code)) return
  const [word, holds] = byCode(code, outcomes)
  const [count = '1', noun, outcome = ''] = claim(step.title, /^(?:(\d+) )?([A-Z]\w+) (.+)$/, true) ?? []
  const kinds = step.about.map((key) => key.split('/')[0]!)
  const kind = count === '1' ? noun : kinds.find((each) => plural(each) === noun)
  check(
    step.title,
    word.test(outcome) && step.about.some((key) => key.startsWith(`${kind}/`)),
    `it is ${code} of ${step.about}`,
  )
  if (!changes.some((change) => change.kind === kind)) return
  const matching = known.filter((change) => change.kind === kind && holds(change))
  const names = new Set(matching.map(({ object }) => object.metadata.name))
  check(step.sentence, Number(count) <= names.size, `only ${[...names].join(', ') || 'none'}`)
  const name = count === '1' ? step.about.find((key) => key.startsWith(`${kind}/`))?.split('/')[2] : undefined
  if (name) check(step.sentence, step.sentence.includes(`${kind} ${name}`), `it is about ${name}`)
  if (name) check(step.sentence, names.has(name), `it was ${[...names].join(', ')}`)
  const own = matching.filter(({ object }) => !name || object.metadata.name === name)
  if (step.type === 'bound')
    for (const node of claim(step.sentence, / binds .*? to ([^.:;]*)/, true)?.[0]?.match(/worker-\d/g) ?? [])
      check(
        step.sentence,
        own.some(({ object }) => object.spec.nodeName === node),
        `no such pod went to ${node}`,
      )
  const hasRange = step.type === 'scaled' && name && step.component === 'controllers'
  const [from, to] = claim(step.sentence, / from (\d+) to (\d+)/, hasRange) ?? []
  if (from !== undefined)
    check(
      step.sentence,
      own.some(({ previous }) => replicas(previous) === Number(from)) &&
        own.some(({ object }) => replicas(object) === Number(to)),
      own.map(({ previous, object }) => `${replicas(previous)} to ${replicas(object)}`).join(', '),
    )
}
