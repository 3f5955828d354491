import { commandOf } from '../../../node/runtime/processes/user-commands.ts'
import { code, joined, prose, type Prose } from '../../../text/marked-text.ts'
import { traceLocalStep, type LocalStep } from '../../clients/request-trace.ts'
import type { Invocation } from '../engine/invocation.ts'
import { errorIn, excerpt } from './step-error.ts'

const outputLengthMax = 1024 ** 2
const tailLength = 8_000
const stepLengthMax = 80

/** Where a build failed, and why. */
export interface BuildFailure {
  /** The first of its tags. */
  readonly image: string | undefined
  readonly file: string
  readonly line: number
  /** That line of the file. */
  readonly text: string
  readonly message: string
}

/** A build's output: BuildKit's plain progress for docker, and Buildah's for podman. */
export class Progress {
  readonly #podman: boolean
  readonly #write: (text: string) => void
  readonly #now: () => number
  readonly #explain: (sentence: Prose, outcome?: Pick<LocalStep, 'failed' | 'result'>) => void
  #title = 'Read the Dockerfile'
  /** The end of the running step's output. */
  #tail = ''
  #number = 0
  #startedAt = 0
  #written = 0
  #atLineStart = true

  constructor({ engine, host, context, flag }: Invocation) {
    const { kernel, name } = host.facts.machine
    const run = {
      command: `${engine.name} build`,
      session: `${name}/${context.pid}/${kernel.now()}`,
      commandId: commandOf(context),
    }
    this.#explain = (sentence, outcome) => {
      const title = excerpt(this.#title, stepLengthMax)
      if (context.actor === 'user') traceLocalStep(kernel, name, { ...run, title, sentence, ...outcome })
    }
    this.#podman = engine.name === 'podman'
    this.#write = (text) => void (flag('quiet') || context.write(this.#podman ? 1 : 2, text))
    this.#now = () => context.clock.now()
  }

  /** `position` is the step's number, such as `2/5`. */
  step(stage: string, position: string, text: string): void {
    this.#startedAt = this.#now()
    this.#written = 0
    this.#title = text
    const prefix = stage && (this.#podman ? `[${stage}] ` : `${stage} `)
    this.#write(
      this.#podman ? `${prefix}STEP ${position}: ${text}\n` : `#${++this.#number} [${prefix}${position}] ${text}\n`,
    )
  }

  output(text: string): void {
    this.#tail = (this.#tail + text).slice(-tailLength)
    if (this.#written > outputLengthMax) return
    this.#written += text.length
    const shown = this.#written > outputLengthMax ? '\n[output clipped, log limit 1MiB reached]\n' : text
    const prefix = this.#podman ? '' : `#${this.#number} ${((this.#now() - this.#startedAt) / 1000).toFixed(3)} `
    let lines = ''
    for (const line of shown.match(/[^\n]*\n|[^\n]+/g) ?? []) {
      lines += (this.#atLineStart ? prefix : '') + line
      this.#atLineStart = line.endsWith('\n')
    }
    this.#write(lines)
  }

  endLine(): void {
    if (!this.#atLineStart) this.output('\n')
  }

  failed({ image, file, line, text, message }: BuildFailure): void {
    this.endLine()
    this.#title = text.trim() || this.#title
    const subject = image ? prose`Image ${code(image)}` : 'The image'
    const step = text.trim() && prose`: ${code(excerpt(text.trim(), stepLengthMax))}`
    const printed = errorIn(this.#tail)
    const sentences = [
      prose`${subject} was not built, because line ${line} of ${code(file)} failed${step}.`,
      printed && prose`The step printed ${code(printed)}.`,
      prose`The builder reported ${code(excerpt(message))}.`,
    ]
    this.#explain(joined(sentences.filter(Boolean), ' '), { failed: true })
  }

  done(key: string, cached: boolean): void {
    const step = code(excerpt(this.#title, stepLengthMax))
    const fresh = this.#title.startsWith('FROM ')
      ? prose`A stage starts with ${step}.`
      : prose`The step ${step} ran, and its result was cached.`
    this.#explain(cached ? prose`Nothing changed up to the step ${step}, so the cache supplied its result.` : fresh)
    this.#tail = ''
    this.endLine()
    const seconds = ((this.#now() - this.#startedAt) / 1000).toFixed(1)
    if (this.#podman) this.#write(`--> ${cached ? 'Using cache ' : ''}${key.slice(7, 19)}\n`)
    else this.#write(`#${this.#number} ${cached ? 'CACHED' : `DONE ${seconds}s`}\n\n`)
  }

  exported(id: string, names: readonly string[]): void {
    this.#title = 'Store the image'
    const image = prose`Image ${code(names[0] ?? id.slice(7, 19))}`
    this.#explain(prose`${image} is stored on this node only.`, { result: prose`${image} was built` })
    const lines = this.#podman
      ? ['COMMIT', ...names.map((name) => `Successfully tagged ${name}`), id.slice(7)]
      : ['exporting to image', `writing image ${id} done`, ...names.map((name) => `naming to ${name} done`)]
    this.#write(lines.map((line) => `${this.#podman ? '' : `#${this.#number + 1} `}${line}\n`).join(''))
  }
}
