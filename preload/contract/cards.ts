import type { Prose } from '../../main/text/marked-text.ts'

/** The folders of `resources/cards`, in teaching order. */
export const cardGroups = {
  finding: 'Finding objects',
  output: 'Output formats',
  creating: 'Creating objects',
  changing: 'Changing objects',
  rollouts: 'Rollouts and scaling',
  containers: 'Logs and containers',
  access: 'Contexts and access',
  manifests: 'Writing manifests',
  nodes: 'Nodes',
  helm: 'Helm',
  etcd: 'etcdctl',
  crictl: 'crictl',
  systemd: 'systemctl and journalctl',
} as const

export type CardGroup = keyof typeof cardGroups

/** The time on cards after which a `timed` round ends. Reading answers does not count. */
export const timedRoundSeconds = 300

/** The cards that a placement test asks in each domain. */
export const placementCardCount = 3

export interface RoundOptions {
  /**
   * `timed` takes due cards, then new ones, then the rest. `due` takes only those that are due. `placement` takes a few
   * from each domain of a curriculum.
   */
  readonly kind: 'timed' | 'due' | 'placement'
  /** Limits the round to a group, a competency, a command or a card's id. For `placement`, it is the curriculum. */
  readonly only?: string
  /** Limits a placement test to the domains with these titles. */
  readonly domains?: readonly string[]
  /** Picks the order, names and values. */
  readonly seed: number
}

export interface CardResult {
  readonly id: string
  readonly goal: Prose
  readonly passed: boolean
  /** It passed after an expected value was shown, so it is scheduled like a miss. */
  readonly helped: boolean
  readonly seconds: number
  readonly answer: string
  /** The YAML that `answer` reads. */
  readonly manifest?: string
  /** What to remember about the answer. */
  readonly note: Prose
  /** The view that shows best what happened, such as `scheduler`. */
  readonly view: string
  /** Days until the card is due again. Absent if the result could not be saved. */
  readonly dueInDays?: number
}

export interface OpenCard {
  readonly id: string
  readonly group: CardGroup
  readonly goal: Prose
  /** How long a practised learner needs. */
  readonly minutes: number
  /** The namespace of the terminal's context. */
  readonly namespace: string
  /** Milliseconds since 1970. */
  readonly shownAt: number
  /** Why the last command did not pass. Untrusted plain text. */
  readonly feedback?: string
  /** The check expected a value, which `cards.reveal` shows. */
  readonly canReveal: boolean
  /** That value, once it is revealed. Untrusted plain text. */
  readonly expected?: string
}

export interface RoundState {
  readonly options: RoundOptions
  /** `answered` shows the last of `results`, and `finished` all of them. */
  readonly phase: 'starting' | 'preparing' | 'asking' | 'answered' | 'finished' | 'failed'
  readonly card?: OpenCard
  readonly results: readonly CardResult[]
  /** The cards that have not been shown yet. */
  readonly remaining: number
  /** No card follows the present one. */
  readonly isLast: boolean
  /** Such as why the cluster was replaced. */
  readonly notice?: string
  /** Why the round failed, or why a result was not saved. */
  readonly error?: string
}

export interface CardCounts {
  readonly total: number
  readonly tried: number
  /** Passed at the latest try. */
  readonly known: number
  readonly due: number
}

export interface CardOverview extends CardCounts {
  readonly groups: readonly (CardCounts & { readonly group: CardGroup })[]
  /** Days until the next card is due, if none is due today. */
  readonly nextDueInDays?: number
  readonly commandCount: number
  /** The cards' commands that have never succeeded in a simulated terminal. */
  readonly unusedCommands: readonly string[]
  /** When commands were first recorded, in milliseconds since 1970. */
  readonly recordedSince?: number
  readonly warnings: readonly string[]
}

/** A card as a search finds it. Its texts keep their `<placeholders>`. */
export interface CardSummary {
  readonly id: string
  readonly goal: Prose
  /** Such as `kubectl cp`. */
  readonly command: string
  readonly keywords: string
  /** Absent if it needs a manifest. */
  readonly answer?: string
  readonly note: Prose
}

interface Action<Argument = null> {
  readonly argument: Argument
  readonly result: null
}

export interface CardCalls {
  'cards.overview': { readonly argument: null; readonly result: CardOverview }
  'cards.list': { readonly argument: null; readonly result: readonly CardSummary[] }
  /** Shows the round's own lab; the user's keeps running. */
  'cards.start': Action<RoundOptions>
  /** Shows the answer, and counts the card as missed. */
  'cards.giveUp': Action
  /** Shows the value that the last check expected. A pass then counts as one with help. */
  'cards.reveal': Action
  /** Resolves when the next card or the summary is shown. */
  'cards.next': Action
  /** Returns to the user's lab. An unanswered card is not counted. */
  'cards.close': Action
}

export interface CardStreams {
  /** Emits immediately, then on each change; null outside a round. */
  'cards.state': { readonly argument: null; readonly event: RoundState | null }
}
