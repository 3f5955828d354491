import type { ShownObject } from '../../../preload/contract/assistant.ts'

/** docs/assistant.md states the limits that a user meets. */
export const assistantLimits = {
  answerLength: 24_000,
  /** Of one command's output, in a list of commands. */
  outputLength: 4_000,
  commands: 30,
  /** Leaves room in an answer, so that a log is cut only once. */
  logLength: 20_000,
  templateSteps: 5_000_000,
  kubectlWallMs: 15_000,
  /** A call waits this long for its trial. */
  trialAnswerMs: 45_000,
  /** A cancelled trial waits this long for a retry. */
  trialRetryMs: 15_000,
} as const

export interface TrialRequest {
  readonly commands: readonly string[]
  readonly directory: string
  readonly waitMs: number
}

export interface TrialResult {
  readonly text: string
  /** How many commands failed or were stopped. */
  readonly failed: number
}

/** What the lab asks of a cluster's thread for an assistant. Every text is masked. A window cannot call these. */
export interface ClusterReads {
  overview(request: null): string
  /** Without `withFaults`, only what the user ran. */
  commands(request: { readonly count: number; readonly withFaults: boolean }): string
  story(request: { readonly id?: string | undefined; readonly steps?: boolean | undefined }): string
  kubectl(args: readonly string[]): Promise<string>
  /** `key` is `Kind/namespace/name`. */
  find(key: string): ShownObject
  mask(text: string): string
  /** Changes the cluster, so only a sealed branch serves it. */
  trial(request: TrialRequest): Promise<TrialResult>
}

export type AskCluster = <N extends keyof ClusterReads>(
  name: N,
  request: Parameters<ClusterReads[N]>[0],
) => Promise<Awaited<ReturnType<ClusterReads[N]>>>

export interface AssistantBridge {
  call(
    name: 'assistant.ask',
    argument: { readonly name: keyof ClusterReads; readonly request: unknown },
  ): Promise<never>
}

/** A mask can miss a value this close to a cut. */
const cutMargin = 100

/** Keeps both ends, in whole lines where it can. Masking is slow, so `masked` gets only the ends of a long text. */
export function shortened(text: string, lengthMax: number, masked = (part: string): string => part): string {
  const whole = text.length <= 4 * lengthMax ? masked(text) : undefined
  if (whole !== undefined && whole.length <= lengthMax) return whole
  const start = whole ?? masked(text.slice(0, lengthMax)).slice(0, -cutMargin)
  const end = whole ?? masked(text.slice(-lengthMax)).slice(cutMargin)
  const head = start.slice(0, lengthMax / 2).replace(/\n.{0,500}$/, '')
  const tail = end.slice(-lengthMax / 2).replace(/^.{0,500}\n/, '')
  return `${head}\n[${(whole ?? text).length - head.length - tail.length} characters left out]\n${tail}`
}
