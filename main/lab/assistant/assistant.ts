import { Validator } from '@cfworker/json-schema'
import { assistantAccess } from '../../../preload/contract/assistant.ts'
import { trialLimits } from '../../../preload/contract/fixes.ts'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import { markKeysCopied } from '../../cluster-thread/key-provenance.node.ts'
import { shortened, type AssistantBridge } from '../../experiments/assistant/bridge.ts'
import { currentMoment } from '../branches/branch.ts'
import type { TrailKeeper } from '../branches/trail-keeper.ts'
import { inHiddenBranch, orRefusal } from '../branches/hidden-branch.ts'
import type { AssistantRequest } from '../checkpoints/control.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { unlessBlocked } from '../lifecycle/unless-blocked.ts'
import { labProblems } from '../problems/lab-problems.ts'
import { escapeInvisible } from '../rehearsal/reports/printable.ts'
import type { SettingsFile } from '../store/settings-file.ts'
import type { AssistantActivity } from './activity.ts'
import { answerTool, type ReadCluster, type ToolContext } from './answers.ts'
import { refusalOf, type Situation } from './rules.ts'
import { defaultWaitSeconds, tools, type ToolInputs, type ToolName } from './tools.ts'
import { OpenTrials } from './trials.ts'

export interface AssistantHost {
  readonly trails?: Pick<TrailKeeper, 'take' | 'expectAnother'>
  readonly current: CurrentLab<Lab>
  readonly settings: SettingsFile
  readonly lesson: () => LessonState | null
  readonly showsRealCluster: () => boolean
  readonly onRealClusterChange: (listener: () => void) => () => void
}

const callsMax = 16
const detailMax = 4_000

function detailOf(tool: ToolName, input: object): string {
  const parts = Object.entries(input).map(([name, value]: [string, unknown]) => {
    if (Array.isArray(value)) return value.join(tool === 'kubectl' ? ' ' : '\n')
    return typeof value === 'string' ? value : `${name}: ${JSON.stringify(value)}`
  })
  return shortened(parts.join('\n').replace(/[^\n]+/g, escapeInvisible), detailMax)
}

/** Answers `orrery mcp`, about the lab that the window shows. It trusts nothing that the command sends. */
export class Assistant {
  readonly #host: AssistantHost
  readonly #activity: AssistantActivity
  /** Of the calls that run. An abort's reason is a sentence. */
  readonly #calls = new Set<AbortController>()
  /** Trials take turns, since each needs the memory of a whole lab. */
  #trials: Promise<unknown> = Promise.resolve()
  readonly #openTrials = new WeakMap<Lab, OpenTrials>()

  constructor(host: AssistantHost, activity: AssistantActivity) {
    this.#host = host
    this.#activity = activity
  }

  async answer(request: AssistantRequest['assistant'], gone: AbortSignal): Promise<string> {
    gone.throwIfAborted()
    if ('client' in request) {
      const disconnect = this.#activity.connect(escapeInvisible(String(request.client).slice(0, 60)))
      await new Promise((resolve) => gone.addEventListener('abort', resolve))
      disconnect()
      return ''
    }
    if (!Object.hasOwn(tools, request.tool)) throw new Error('This release of Orrery has no such tool.')
    const tool = request.tool as ToolName
    const input = request.input ?? {}
    const invalid = new Validator(tools[tool].input).validate(input).errors.map(({ error }) => error)
    if (invalid.length > 0) throw new Error(`Invalid arguments: ${invalid.join(' ').slice(0, 500)}`)
    const end = this.#activity.begin(tools[tool].title, detailOf(tool, input))
    const answer =
      tool === 'try_commands' ? this.#try(input as ToolInputs['try_commands'], gone) : this.#call(tool, input, gone)
    answer.then(
      () => end(),
      (error: Error) => end(error.message),
    )
    return answer
  }

  /** Resolves when no trial's files are left. */
  async close(): Promise<void> {
    for (const call of this.#calls) call.abort('Orrery is shutting down.')
    await this.#trials
  }

  async #try(input: ToolInputs['try_commands'], gone: AbortSignal): Promise<string> {
    // A result that is waiting needs the permission too.
    const refusal = refusalOf('try_commands', this.#situation())
    if (refusal) throw new Error(refusal)
    const { lab } = this.#host.current
    const trials = this.#openTrials.get(lab) ?? new OpenTrials()
    this.#openTrials.set(lab, trials)
    const key = JSON.stringify([input.commands, input.wait_seconds ?? defaultWaitSeconds])
    return trials.answer(key, gone, (stopped) => this.#call('try_commands', input, stopped))
  }

  async #call(tool: ToolName, input: object, gone: AbortSignal): Promise<string> {
    if (this.#calls.size >= callsMax) throw new Error(`At most ${callsMax} calls can run at once.`)
    const { current, settings, onRealClusterChange } = this.#host
    const { lab } = current
    const call = new AbortController()
    // The user may withdraw the permission or start an exam meanwhile.
    const recheck = (): void => {
      const refusal = refusalOf(tool, this.#situation())
      if (refusal || current.lab !== lab) call.abort(refusal ?? 'The window shows another lab now.')
    }
    const stops = [current.onChange(recheck), settings.onChange(recheck), onRealClusterChange(recheck)]
    gone.addEventListener('abort', () => call.abort('It was cancelled.'))
    this.#calls.add(call)
    try {
      const text = await answerTool(tool, input, this.#context(lab, call.signal))
      recheck()
      if (call.signal.aborted) throw new Error(String(call.signal.reason))
      return text
    } finally {
      this.#calls.delete(call)
      for (const stop of stops) stop()
    }
  }

  #situation(): Situation {
    const { current, settings, lesson, showsRealCluster } = this.#host
    const access = current.own.options.allowsAssistant ? 'try' : assistantAccess(settings.get())
    return { access, options: current.lab.options, lesson: lesson(), showsRealCluster: showsRealCluster() }
  }

  #context(lab: Lab, signal: AbortSignal): ToolContext {
    return {
      ...this.#reader(lab),
      situation: this.#situation(),
      labTitle: `${lab.state.name}, created with Kubernetes ${lab.state.kubernetesVersion}`,
      window: this.#activity.hasWindow ? (request) => this.#activity.askWindow(request, signal) : undefined,
      inBranch: (work) => this.#inBranch(lab, signal, work),
    }
  }

  #reader(lab: Lab): ReadCluster {
    return {
      problems: (namespace) => labProblems(lab, { namespace }, this.#host.settings.get()),
      async ask(name, request) {
        const thread = lab.bridge as unknown as AssistantBridge | undefined
        if (!thread || !lab.state.server) throw new Error(`The lab is not running (${lab.state.phase}).`)
        return unlessBlocked(lab, () => thread.call('assistant.ask', { name, request }))
      },
    }
  }

  async #inBranch(lab: Lab, cancelled: AbortSignal, work: (branch: ReadCluster) => Promise<string>): Promise<string> {
    const { trails } = this.#host
    // Its answer has the commands' stories.
    const options = { trails, isSealed: true, headless: false }
    const run = async (signal: AbortSignal): Promise<string> =>
      inHiddenBranch(lab, await currentMoment(lab), { ...options, signal }, (_, branch) => {
        // The assistant can read the copy's keys, including those that its commands generate.
        const markCopied = (): void => markKeysCopied(branch.folder, lab.options.home)
        markCopied()
        return work(this.#reader(branch)).finally(markCopied)
      })
    const trial = this.#trials.then(() => orRefusal(cancelled, trialLimits.wallMs, run))
    this.#trials = trial
    const result = await trial
    if (this.#trials === trial && !lab.options.lesson) trails?.expectAnother()
    if (typeof result !== 'string') throw new Error(result.message)
    return result
  }
}
