import type { ShownObject } from '../../preload/contract/assistant.ts'

/** These limits are stated in docs/assistant.md. */
export const assistantLimits = {
  answerLength: 24_000,
  /** Of one command's output, in a list of commands. */
  outputLength: 4_000,
  commands: 30,
  /** Lab time for each command of a trial. */
  commandMs: 120_000,
  kubectlWallMs: 15_000,
} as const

export interface TrialRequest {
  readonly commands: readonly string[]
  readonly directory: string
  readonly waitMs: number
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
  trial(request: TrialRequest): Promise<string>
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

/** Keeps both ends, in whole lines where it can. */
export function shortened(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text
  const head = text.slice(0, lengthMax / 2).replace(/\n.{0,500}$/, '')
  const tail = text.slice(-lengthMax / 2).replace(/^.{0,500}\n/, '')
  return `${head}\n[${text.length - head.length - tail.length} characters left out]\n${tail}`
}
