import type { Cluster } from '../../../../cluster/cluster.ts'
import { consoleLabel, ConsoleSessions, type ConsoleInput } from '../../../../cluster/console/console-sessions.ts'
import { withHeadlessCluster } from '../../../../cluster/console/headless-cluster.node.ts'
import type { RunCommand } from '../../../../cluster/console/run-command.ts'
import { onFinishedCommand, type FinishedCommand } from '../../../../node-commands/host/finished-commands.ts'
import { CardCluster, cardsSpec, type DealtCard, type CardVerdict } from '../card-cluster.ts'
import type { Card } from '../card.ts'

/** Virtual seconds after which a card that is about state is checked again, as a round does. */
const waits = [1, 4, 10]
const commandLimitMs = 120_000

/** Answers cards as a learner does, in a terminal of one cluster. */
export class CardTester {
  readonly cards: CardCluster
  readonly run: RunCommand
  readonly #cluster: Cluster
  readonly #sessions: ConsoleSessions
  #number = 0

  constructor(cluster: Cluster, run: RunCommand) {
    this.cards = new CardCluster(run)
    this.run = run
    this.#cluster = cluster
    this.#sessions = new ConsoleSessions(cluster)
  }

  /** What is wrong with a card. Each answer gets other names and values. */
  async faultsOf(card: Card, seed: number): Promise<string[]> {
    const faults: string[] = []
    const { kernel } = this.#cluster
    const startedAt = kernel.now()
    for (const [index, key] of (['answer', 'alternative', 'nearMiss'] as const).entries()) {
      const dealt = await this.deal(card, seed + index)
      if (key === 'nearMiss' && (await this.answer(dealt, 'kubectl version --client')).passed)
        faults.push('passes with no answer')
      const { passed, feedback, last } = await this.answer(dealt, dealt[key], key === 'answer' ? dealt.keys : undefined)
      const seen = `${dealt[key]}\n${last?.output.slice(0, 600)}`
      if (key !== 'nearMiss' && !passed) faults.push(`fails with its ${key} (${feedback}): ${seen}`)
      if (key === 'nearMiss' && passed) faults.push(`passes with its near miss: ${seen}`)
      if (key === 'nearMiss' && !passed && !feedback) faults.push(`says nothing about its near miss: ${seen}`)
    }
    for (const { feature, lastAt } of kernel.notes.list().entries) {
      if (lastAt > startedAt && !card.notSimulated.includes(feature))
        faults.push(`needs ${feature}, which is not simulated`)
    }
    return faults.map((fault) => `${card.id} ${fault}`)
  }

  async deal(card: Card, seed: number): Promise<DealtCard> {
    if (this.#number > 0) this.#enter({ type: 'close', id: this.#number })
    const number = ++this.#number
    const draw = { card, seed }
    // Both ways to set a card up are tested.
    if (number % 2 === 0) this.cards.prepareAhead(draw)
    const dealt = await this.cards.show(draw)
    this.#enter({ type: 'open', id: number, machine: '', tty: true, stdin: true, columns: 100 })
    await this.#sleep(1)
    return dealt
  }

  /** Types each line, and checks the card after each. */
  async answer(card: DealtCard, lines: string, keys?: string): Promise<CardVerdict & { last?: FinishedCommand }> {
    let verdict: CardVerdict = { passed: false }
    let last: FinishedCommand | undefined
    for (const line of lines.split('\n')) {
      last = await this.#type(line, keys)
      verdict = await this.cards.check(card, last)
      if (verdict.passed) break
    }
    for (const seconds of card.output ? [] : waits) {
      if (verdict.passed) break
      await this.#sleep(seconds)
      verdict = { ...verdict, passed: (await this.cards.check(card)).passed }
    }
    return { ...verdict, last }
  }

  async #type(line: string, keys?: string): Promise<FinishedCommand> {
    const { kernel } = this.#cluster
    const write = (text: string): void =>
      this.#enter({ type: 'input', id: this.#number, bytes: Buffer.from(text).toString('base64') })
    const finished = new Promise<FinishedCommand>((resolve, reject) => {
      const timer = kernel.scheduleOnClock(kernel.now() + commandLimitMs, () =>
        reject(new Error(`${line} did not end`)),
      )
      const stop = onFinishedCommand(kernel, (command) => {
        if (command.text !== line) return
        stop()
        timer.cancel()
        resolve(command)
      })
    })
    write(`${line}\r`)
    for (const typed of keys?.split(/(?<=\r)/) ?? []) await this.#sleep(5).then(() => write(typed))
    return finished
  }

  #sleep(seconds: number): Promise<unknown> {
    return this.run({ machine: '', argv: ['sleep', `${seconds}`], fast: true })
  }

  #enter(input: ConsoleInput): void {
    this.#cluster.inputs.enter(consoleLabel, input, () => this.#sessions.apply(input))
  }
}

export function withCardTester<T>(work: (tester: CardTester) => Promise<T>): Promise<T> {
  return withHeadlessCluster(cardsSpec(), async (run, _score, _notes, _capture, cluster) => {
    const tester = new CardTester(cluster, run)
    await tester.cards.install()
    return work(tester)
  })
}
