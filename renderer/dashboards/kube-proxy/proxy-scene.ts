import type { StepFocus } from '../../../preload/contract/story.ts'
import type {
  NodeRulesView,
  RuleChange,
  ServiceConnection,
  ServiceRule,
} from '../../../preload/contract/topics/node-network.ts'
import { isSystemNamespace } from '../../../main/api/machinery/system-namespace.ts'
import { isSystemService, type Story } from '../node/story.ts'
import { changeStory, connectionStory, keyOfRule, standingStory, type ProxyRecord } from './proxy-story.ts'

/** What the picture draws: a rule, with a connection through it or a change to it. */
export interface Scene {
  readonly id: string
  readonly story: Story
  readonly mode: string
  readonly rule: ServiceRule | undefined
  readonly connection?: ServiceConnection
  readonly change?: RuleChange
  /** The followed pod, as `namespace/name`. */
  readonly pod?: string | undefined
}

export function isSystemRecord({ facts }: ProxyRecord): boolean {
  if ('service' in facts) return isSystemService(facts.service)
  return !facts.client.pod || isSystemNamespace(facts.client.pod) || isSystemService(facts.rule?.name ?? '')
}

/** The record of a step of kube-proxy's own, or else the last one that is more than a DNS query. */
export function recordToShow(records: readonly ProxyRecord[], step: StepFocus | undefined): ProxyRecord | undefined {
  const ofStep = records.findLast(
    ({ time, objects }) => time === step?.time && step.objects.every((object, index) => object === objects[index]),
  )
  return ofStep ?? records.findLast(({ facts }) => !('isQuery' in facts && facts.isQuery)) ?? records.at(-1)
}

export interface SceneOptions {
  /** The key of the rule to draw, if the record has several or there is no record. */
  readonly port?: string | undefined
  readonly pod?: string | undefined
}

export function recordScene({ key, time, facts }: ProxyRecord, { port, pod }: SceneOptions): Scene {
  const id = `${key} ${time}`
  if ('client' in facts) {
    const story = { ...connectionStory(facts), time }
    return { id, story, mode: facts.mode ?? '', rule: facts.rule, connection: facts }
  }
  const rule = facts.rules.find((each) => keyOfRule(each) === port) ?? facts.rules[0]
  return { id, story: { ...changeStory(facts, rule, pod), time }, mode: facts.mode, rule, change: facts, pod }
}

/** `absence` says why the subject has no record here. */
export function standingScene(
  { mode, rules, total }: NodeRulesView,
  port: string | undefined,
  absence?: string,
): Scene {
  const rule =
    rules.find((each) => keyOfRule(each) === port) ??
    rules.findLast(({ name, endpointCount }) => !isSystemService(name) && endpointCount > 0) ??
    rules.findLast(({ name }) => !isSystemService(name)) ??
    rules.find(({ endpointCount }) => endpointCount > 1) ??
    rules[0]
  const story: Story = absence
    ? { mark: 'unknown', headline: '', reason: absence, steps: [] }
    : standingStory(rule, mode, total, total === rules.length && rules.every(({ name }) => isSystemService(name)))
  return { id: '', story, mode, rule }
}
