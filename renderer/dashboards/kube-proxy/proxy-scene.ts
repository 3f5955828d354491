import type { StepFocus } from '../../../preload/contract/story.ts'
import type {
  NodeRulesView,
  RuleChange,
  ServiceConnection,
  ServiceRule,
} from '../../../preload/contract/topics/node-network.ts'
import { isSystemService } from '../../shared/api/system-names.ts'
import type { Story } from '../node/story.ts'
import {
  changeStory,
  connectionStory,
  keyOfRule,
  overtakenStory,
  standingStory,
  type ProxyRecord,
  type Standing,
} from './proxy-story.ts'

/** What the picture draws: a rule, with a connection through it or a change to it. */
export interface Scene {
  /** Without one, the rule is drawn as it stands. */
  readonly record?: ProxyRecord
  readonly story: Story
  /** Set without a record. */
  readonly standing?: Standing
  readonly mode: string
  readonly rule: ServiceRule | undefined
  readonly connection?: ServiceConnection
  readonly change?: RuleChange
  /** The followed pod, as `namespace/name`. */
  readonly pod?: string | undefined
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
  /** The node's rules now. They replace a change's rule that is no longer in force. */
  readonly inForce?: readonly ServiceRule[] | undefined
}

const endpointsText = ({ endpointCount, endpoints }: ServiceRule): string =>
  [endpointCount, ...endpoints.map(({ text }) => text)].join()

export function recordScene(record: ProxyRecord, { port, pod, inForce }: SceneOptions): Scene {
  const { facts } = record
  if ('client' in facts)
    return { record, story: connectionStory(facts), mode: facts.mode ?? '', rule: facts.rule, connection: facts }
  const { mode } = facts
  const rule = facts.rules.find((each) => keyOfRule(each) === port) ?? facts.rules[0]
  const now = rule && inForce?.find((each) => keyOfRule(each) === keyOfRule(rule))
  if (now && endpointsText(now) !== endpointsText(rule))
    return { record, story: overtakenStory(facts, now), mode, rule: now }
  return { record, story: changeStory(facts, rule, pod), mode, rule, change: facts, pod }
}

export function standingScene(
  { mode, rules, total }: NodeRulesView,
  port: string | undefined,
  { upkeep, hasAllRules }: Pick<Standing, 'upkeep'> & { readonly hasAllRules: boolean },
): Scene {
  const rule =
    rules.find((each) => keyOfRule(each) === port) ??
    rules.findLast(({ name, endpointCount }) => !isSystemService(name) && endpointCount > 0) ??
    rules.findLast(({ name }) => !isSystemService(name)) ??
    rules.find(({ endpointCount }) => endpointCount > 1) ??
    rules[0]
  const areSystems = hasAllRules && total === rules.length && rules.every(({ name }) => isSystemService(name))
  const standing = { upkeep, areSystems }
  return { story: standingStory(rule, mode, standing), standing, mode, rule }
}
