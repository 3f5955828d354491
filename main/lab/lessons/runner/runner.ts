import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import type { CheckResult } from '../../../../preload/contract/lessons.ts'
import type { CommandResult, RunCommand } from '../../../cluster/console/run-command.ts'
import type { ScoreTraffic } from '../../../cluster/live-traffic/inputs.ts'
import { installAddons, isAddonAsset } from '../format/addon-assets.ts'
import { builtInFolder } from '../format/catalogue.ts'
import { formatCheckLine, parseCheckOutput } from './check-lines.ts'
import { imageGuard, type GuardedLesson } from './image-guard.ts'
import { Incident, startTraffic } from './incident.ts'
import type { Asset, Lesson, Step } from '../format/lesson.ts'

/** Virtual seconds. */
const scriptLimit = 600
const verifyLimit = 60
/** Virtual seconds before each check of a solution. They add up to more than the longest restart back-off. */
export const solutionWaits: readonly number[] = [0, 2, 3, 5, 10, 20, 20, 30, 30, 60, 60, 60, 120]
const helperFiles = ['lesson.sh', 'findings.sh', 'exam.sh']
/** What `timeout -v` prints. Its exit codes prove nothing, since the script's last command may return the same. */
const timeoutLine = /timeout: sending signal \w+ to command 'bash'\n/g
const picturesVariable = 'ORRERY_PICTURES=1'
const diagnoseVariable = 'ORRERY_DIAGNOSE=1'
const killedCode = 137
const timedOutNote = 'Timed out.'
const killedNote = 'The script or its last command was killed.'
const noTraffic: ScoreTraffic = () => Promise.reject(new Error('this cluster cannot score traffic'))

/** Whether failed lines say what they found. `diagnosis` also says why, and `pictures` collects an exam's review. */
type Explain = boolean | 'diagnosis' | 'pictures'
type Checked = CheckResult & Pick<CommandResult, 'pictures' | 'problems'>

/** Whether a script's output says that it did not reach its end. */
export const wasCutShort = (output: string): boolean => output.includes(timedOutNote) || output.includes(killedNote)

/** Runs a lesson's scripts on the simulated nodes of a live or headless cluster. */
export class LessonRunner {
  readonly #run: RunCommand
  readonly #score: ScoreTraffic
  #lesson: GuardedLesson | undefined
  #incident: Incident | undefined
  #checking: Promise<CheckResult> | undefined

  constructor(run: RunCommand, score: ScoreTraffic = noTraffic) {
    this.#run = run
    this.#score = score
  }

  /** From the setup of an incident's step on. */
  get incident(): Incident | undefined {
    return this.#incident
  }

  /** For a cluster in which another runner installed the lesson. Checks read which images it asks for. */
  follow(lesson: GuardedLesson): this {
    this.#lesson = lesson
    return this
  }

  /** For a saved cluster whose lesson has changed. The learner's files stay as they are. */
  async addMissingAssets({ assets }: Lesson): Promise<void> {
    for (const asset of assets) {
      const { exitCode } = await this.#run({ machine: asset.machine, argv: ['test', '-e', asset.path], fast: true })
      if (exitCode === 1) await this.#copy(asset)
    }
  }

  /** Copies the assets and the shell helpers, and waits for the cluster's DNS and the lesson's add-ons. */
  async install(lesson: GuardedLesson & Pick<Lesson, 'spec' | 'isScenario' | 'mayChange'>): Promise<void> {
    this.follow(lesson)
    await this.installHelpers(lesson.spec)
    for (const asset of lesson.assets) await this.#copy(asset)
    if (!lesson.spec.empty) await this.script('kubectl -n kube-system rollout status deployment/coredns --timeout=60s')
    if (lesson.assets.some(isAddonAsset)) {
      const { exitCode, output } = await this.script(installAddons)
      if (exitCode !== 0) throw new Error(`details.addons: an add-on did not start\n${output}`)
    }
    if (lesson.isScenario) {
      const { exitCode, output } = await this.script(readFileSync(join(builtInFolder(), 'killercoda.sh'), 'utf8'))
      if (exitCode !== 0) throw new Error(`the cluster could not be prepared for a Killercoda scenario\n${output}`)
    }
    // The cluster keeps the declaration, so an attempt ends under the rules that it began with.
    if (lesson.mayChange) await this.#grade(['begin', ...lesson.mayChange])
    else if (lesson.steps?.some(({ verify }) => verify)) await this.#grade(['begin', '--open'])
  }

  /** Also for a stored cluster: it has the helpers of the release that made it, and today's checks may need more. */
  async installHelpers({ empty }: Lesson['spec']): Promise<void> {
    for (const name of empty ? [...helperFiles, 'assemble.sh'] : helperFiles) {
      const content = readFileSync(join(builtInFolder(), name))
      await this.#copy({ machine: '', path: `/opt/orrery/${name}`, content })
    }
  }

  /** Runs a page's two scripts side by side, since one often waits for the other, and then starts its traffic. */
  async setUp(page: Step | undefined): Promise<{ readonly output: string; readonly error?: string }> {
    const run = async (key: 'background' | 'foreground'): Promise<{ output: string; error?: string }> => {
      if (!page?.[key]) return { output: '' }
      const { exitCode, output } = await this.script(page[key])
      return exitCode === 0 ? { output } : { output, error: `the ${key} script exited with ${exitCode}\n${output}` }
    }
    const hasScripts = Boolean(page?.background || page?.foreground)
    if (hasScripts) await this.#grade(['pause'])
    const [background, foreground] = await Promise.all([run('background'), run('foreground')])
    if (hasScripts) await this.#grade(['resume'])
    const incident = page?.traffic && (this.#incident = new Incident(page.traffic, this.#score))
    const error = background.error ?? foreground.error ?? (await incident?.start()) ?? (await this.#startLoad(page))
    return { output: foreground.output, error }
  }

  /** Sets each step up and runs its solution. Throws if one does not pass. */
  async solve(steps: readonly Step[]): Promise<void> {
    for (const step of steps) {
      const { error } = await this.setUp(step)
      if (error) throw new Error(error)
      if (step.solution) await this.script(step.solution)
      const result = step.verify ? await this.poll(step.verify, solutionWaits) : undefined
      const unmet = result?.checks.filter(({ passed }) => !passed).map(formatCheckLine) ?? []
      if (result?.passed === false)
        throw new Error([`${step.file} did not pass with its solution`, ...unmet].join('\n'))
    }
  }

  /** Checks after each wait. Returns the first result that passes, or the last one, which says what it found. */
  async poll(script: string, [wait, ...rest]: readonly number[], explain: Explain = true): Promise<CheckResult> {
    if (wait) await this.skip(wait)
    const result = await this.verify(script, true, rest.length === 0 && explain)
    return result.passed || rest.length === 0 ? result : this.poll(script, rest, explain)
  }

  /** Runs a step's `reset` script. */
  async startOver(reset: string): Promise<{ readonly output: string; readonly error?: string }> {
    await this.#grade(['pause'])
    const { exitCode, output } = await this.script(reset, scriptLimit, true, ['ORRERY_START_OVER=1'])
    await this.#grade(['resume'])
    return exitCode === 0
      ? { output: '' }
      : { output: '', error: `the reset script exited with ${exitCode}\n${output}` }
  }

  /** After a reboot: runs the resume scripts of the pages that were set up, and restarts traffic. Returns the errors. */
  async resume(pages: readonly Pick<Step, 'resume' | 'traffic' | 'load'>[]): Promise<string[]> {
    const errors: string[] = []
    for (const { resume, traffic, load } of pages) {
      if (resume) await this.#grade(['pause'])
      const { exitCode, output } = resume ? await this.script(resume) : { exitCode: 0, output: '' }
      if (resume) await this.#grade(['resume'])
      if (exitCode !== 0) errors.push(`the resume script exited with ${exitCode}\n${output}`)
      const error = traffic && (await (this.#incident = new Incident(traffic, this.#score)).start())
      errors.push(...[error, await this.#startLoad({ load })].filter((each) => each !== undefined))
    }
    return errors
  }

  /** For a replayed cluster, in which this page's traffic is running already. */
  adopt({ traffic }: Step): void {
    if (traffic) this.#incident = new Incident(traffic, this.#score)
  }

  /** Without `fast`, the clock keeps the user's speed. Without `explain`, the helpers do not say what they found. */
  verify(script: string, fast: boolean = true, explain: Explain = true): Promise<Checked> {
    const check = async (): Promise<Checked> => {
      // The helpers' notes are shared files, so the check of the page before has to end first.
      while (this.#checking) await (fast ? this.skip(1) : this.#checking.catch(() => {}))
      return (this.#checking = this.#check(script, fast, explain).finally(() => (this.#checking = undefined)))
    }
    return this.#incident ? this.#incident.verify(check) : check()
  }

  async script(
    text: string,
    seconds: number = scriptLimit,
    fast: boolean = true,
    variables: readonly string[] = [],
  ): Promise<CommandResult> {
    const options = /^#!\S*sh +(-[eux]+) *$/.exec(text.split('\n', 1)[0]!)?.slice(1) ?? []
    // On the first line, so that errors keep their line numbers.
    const source = `. /etc/profile; ${text}`
    const env = ['env', 'ORRERY_UNTRACED=1', ...variables]
    const argv = [...env, 'timeout', '-v', '-k', '5', `${seconds}`, 'bash', ...options, '-c', source]
    const wantsPictures = variables.includes(picturesVariable)
    const wantsFindings = variables.includes(diagnoseVariable)
    const result = await this.#run({ machine: '', argv, fast, wantsPictures, wantsFindings })
    const { exitCode, output } = result
    const printed = output.replace(timeoutLine, '')
    let note = exitCode === killedCode ? killedNote : ''
    if (exitCode !== 0 && printed !== output) note = `${timedOutNote} The script's limit is ${seconds} seconds.`
    return { ...result, output: `${stripVTControlCharacters(printed).trim()}\n${note}`.trim() }
  }

  /** Lets virtual time pass at full speed. */
  async skip(seconds: number): Promise<void> {
    const { exitCode, output } = await this.#run({ machine: '', argv: ['sleep', `${seconds}`], fast: true })
    if (exitCode !== 0) throw new Error(`cannot skip ahead: ${output.trim() || 'the control-plane node went down'}`)
  }

  async #check(script: string, fast: boolean, explain: Explain): Promise<Checked> {
    const variables = explain ? ['ORRERY_EXPLAIN=1'] : []
    if (explain === 'pictures') variables.push(picturesVariable)
    if (explain === 'diagnosis') variables.push(diagnoseVariable)
    const { exitCode, output, pictures, findings, problems } = await this.script(script, verifyLimit, fast, variables)
    const result: Checked = {
      ...parseCheckOutput(exitCode, output, findings),
      ...(pictures && { pictures }),
      ...(problems && { problems }),
    }
    // One mistake must not cost two exam points.
    if (result.checks.some(({ guard }) => guard)) return result
    const graded = await this.#grade(result.passed ? ['check', '--passed'] : ['check'], fast)
    const { checks: guards, remarks } = parseCheckOutput(graded.exitCode, graded.output)
    const placeholder = this.#lesson && imageGuard(graded.output, this.#lesson)
    const checks = placeholder ? [placeholder] : guards
    const remarked = remarks ? { ...result, remarks: [...(result.remarks ?? []), ...remarks] } : result
    return checks.length === 0 ? remarked : { ...remarked, passed: false, checks: [...result.checks, ...checks] }
  }

  /** Lets two seconds pass, so that the page opens on requests that were answered. */
  async #startLoad({ load }: Pick<Step, 'load'> = {}): Promise<string | undefined> {
    const error = load && (await startTraffic(this.#score, { type: 'start', request: load }))
    if (load && !error) await this.#run({ machine: '', argv: ['sleep', '2'], fast: true })
    return error
  }

  /** Has no effect in a cluster that does not record its start. */
  #grade(args: readonly string[], fast: boolean = true): Promise<CommandResult> {
    return this.#run({ machine: '', argv: ['orrery-grade', ...args], fast })
  }

  async #copy({ machine, path, content, chmod = 'u+r' }: Asset): Promise<void> {
    const script = 'mkdir -p "$1" && echo "$3" | base64 -d > "$2" && chmod "$4" "$2"'
    const argv = [
      'bash',
      '-c',
      script,
      'bash',
      posix.dirname(path),
      path,
      Buffer.from(content).toString('base64'),
      chmod,
    ]
    const { exitCode, output } = await this.#run({ machine, argv, fast: true })
    if (exitCode !== 0) throw new Error(`details.assets: cannot write ${path}: ${output.trim()}`)
  }
}
