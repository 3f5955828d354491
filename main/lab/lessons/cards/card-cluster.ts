import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ClusterSpec } from '../../../cluster/spec/spec.ts'
import type { CommandResult, RunCommand } from '../../../cluster/console/run-command.ts'
import { Random } from '../../../kernel/random.ts'
import type { FinishedCommand } from '../../../cluster/console/console-services.ts'
import { productFolder } from '../../host/paths.ts'
import { lessonSpec } from '../format/lesson.ts'
import { parseCheckOutput } from '../runner/check-lines.ts'
import { LessonRunner } from '../runner/runner.ts'
import type { Card } from './card.ts'
import { cardsFolder } from './folder.ts'
import { outputFault, type Facts } from './output-check.ts'
import { manifestPath, namespaceOf, withValues, workerNames } from './variation.ts'

/** Virtual seconds. */
const setupLimit = 180
const checkLimit = 15
const helpers = '/opt/orrery/cards.sh'
const checkHelpers = ['/opt/orrery/lesson.sh', '/opt/orrery/exam.sh']
const typedByHand = 'The shell printed that by itself. Use a command that finds it.'

/** A card, and the seed that picks its values. */
export interface Draw {
  readonly card: Card
  readonly seed: number
}

/** A card with its values filled in. */
export interface DealtCard extends Card {
  /** Counts the cards of one cluster. */
  readonly number: number
}

export interface CardVerdict {
  readonly passed: boolean
  readonly feedback?: string
  /** The value that the check wanted. The learner gets it only as help. */
  readonly expected?: string
}

export function cardsSpec(): ClusterSpec {
  return lessonSpec(workerNames.length)
}

/** Sets up and checks one card after another in a live or headless cluster. */
export class CardCluster {
  readonly #runner: LessonRunner
  #dealt = 0
  #ahead: { draw: Draw | undefined; readonly card: Promise<DealtCard | undefined> } | undefined
  #uncleaned: DealtCard[] = []
  /** Scripts that change the cluster run one at a time. */
  #scripts: Promise<unknown> = Promise.resolve()

  constructor(run: RunCommand) {
    this.#runner = new LessonRunner(run)
  }

  /** Notes the state that each card starts from. */
  async install(): Promise<void> {
    const assets = [
      { machine: '', path: helpers, content: readFileSync(join(cardsFolder(), 'cards.sh')) },
      { machine: '', path: '/opt/orrery/route-kinds.yaml', content: routeKinds() },
    ]
    await this.#runner.install({ spec: cardsSpec(), assets })
    await this.#must('The cluster was not prepared', `begin ${workerNames.join(' ')}`)
  }

  /** Sets the next card up while the learner reads an answer, unless something outside the last card has to be undone. */
  prepareAhead(draw: Draw): void {
    if (draw.card.changesNodes) return
    const prepare = async (): Promise<DealtCard> => {
      await this.#must('The cluster has changed', 'intact_cluster')
      return this.#prepare(draw)
    }
    this.#ahead = { draw, card: prepare().catch(() => undefined) }
  }

  /** Call when the learner has run a command, which may have harmed the card that was prepared ahead. */
  distrustPrepared(): void {
    if (this.#ahead) this.#ahead.draw = undefined
  }

  /** Undoes what earlier cards and their answers did, and sets this one up. Throws if the cluster is beyond repair. */
  async show(draw: Draw): Promise<DealtCard> {
    const prepared = await this.#ahead?.card
    const isUsable = this.#ahead?.draw === draw
    this.#ahead = undefined
    if (prepared && isUsable && (await this.#queued(`unwritten && ${enter(prepared)}`)).exitCode === 0) {
      // The learner need not wait for this. What it misses is found before the next card.
      this.#queued(`${this.#takeCleanups(prepared)}\nsweep ${prepared.number}`).catch(() => {})
      return prepared
    }
    if (this.#dealt > 0) await this.#must('The cluster was not restored', `${this.#takeCleanups()}\nrestore`)
    const card = await this.#prepare(draw)
    await this.#must(`The card ${card.id} was not set up`, enter(card))
    return card
  }

  /** Judges the cluster's state and, if the card is about output, what `command` printed. It leaves the clock alone. */
  async check(card: DealtCard, command?: FinishedCommand): Promise<CardVerdict> {
    const { output, check } = card
    if (output) {
      if (!command) return { passed: false }
      if (!command.startedProcess) return { passed: false, feedback: command.output.trim() ? typedByHand : undefined }
      const [is, has, lacks] = await Promise.all(
        [output.is, output.has, output.lacks].map((facts) => this.#print(card, facts)),
      )
      const fault = outputFault(command, { ...output, is, has, lacks })
      if (fault) return { passed: false, feedback: fault }
    }
    if (!check) return { passed: true }
    const conditions = check.split('\n').map((condition) => `{ ${condition}; }`)
    const script = `show_expected\nmet() { ${conditions.join(' && ')}; }\ncheck Goal met`
    const result = await this.#inspect(card, [...checkHelpers, helpers], script, command ? ['ORRERY_EXPLAIN=1'] : [])
    const { passed, checks } = parseCheckOutput(result.exitCode, result.output)
    return { passed: passed && checks.length > 0, ...(checks[0]?.mismatch ?? { feedback: checks[0]?.found }) }
  }

  async #print(card: DealtCard, facts: Facts = {}): Promise<Facts> {
    const printed = Object.entries(facts).map(async ([name, script]) => {
      const { output } = await this.#inspect(card, [helpers], `{ ${script}\n} 2>/dev/null`)
      return [name, output] as const
    })
    return Object.fromEntries(await Promise.all(printed))
  }

  #inspect(
    { number }: DealtCard,
    libraries: readonly string[],
    script: string,
    variables: readonly string[] = [],
  ): Promise<CommandResult> {
    // The learner may have changed their own kubeconfig.
    const config = `KUBECONFIG=/opt/orrery/cards/${namespaceOf(number)}.conf`
    const loading = libraries.map((path) => `. ${path}\n`).join('')
    return this.#runner.script(loading + script, checkLimit, false, [config, ...variables])
  }

  /** Creates a card's objects in its own namespace, and its files in a folder that becomes the home folder. */
  async #prepare({ card: source, seed }: Draw): Promise<DealtCard> {
    const number = ++this.#dealt
    const card = { ...withValues(source, number, new Random(seed)), number }
    this.#uncleaned.push(card)
    const script = `set -e\nstage ${namespaceOf(number)}\n${card.setup ?? ''}\nstaged`
    await this.#must(`The card ${card.id} was not set up`, script)
    return card
  }

  #takeCleanups(spared?: DealtCard): string {
    const finished = this.#uncleaned.filter((card) => card !== spared)
    this.#uncleaned = spared ? [spared] : []
    return finished.flatMap(({ cleanup }) => cleanup ?? []).join('\n')
  }

  async #must(failure: string, script: string): Promise<void> {
    const { exitCode, output } = await this.#queued(script)
    if (exitCode !== 0) throw new Error(`${failure}: ${output.split('\n').slice(-3).join('\n')}`)
  }

  #queued(script: string): Promise<CommandResult> {
    const result = this.#scripts.then(() => this.#runner.script(`. ${helpers}\n${script}`, setupLimit))
    this.#scripts = result.catch(() => {})
    return result
  }
}

function enter({ number, manifest }: DealtCard): string {
  const entering = `enter ${namespaceOf(number)}`
  if (!manifest) return entering
  return `${entering} && echo ${Buffer.from(`${manifest}\n`).toString('base64')} | base64 -d > ${manifestPath}`
}

/** The CRDs of Gateway and HTTPRoute, for the setup of cards about routes. */
function routeKinds(): Buffer {
  const documents = readFileSync(join(productFolder(), 'resources', 'manifests', 'gateway-api.yaml'), 'utf8')
  const isWanted = (document: string): boolean => /^ {2}name: (gateways|httproutes)\.gateway\./m.test(document)
  return Buffer.from(
    documents
      .split(/^---\r?\n/m)
      .filter(isWanted)
      .join('---\n'),
  )
}
