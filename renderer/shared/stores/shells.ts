import { defineStore } from 'pinia'
import { ref, shallowReactive, shallowRef } from 'vue'
import type { ShellKubeconfig } from '../../../preload/contract/shell-kubeconfig.ts'
import type { EditedLine, Moment } from '../../../preload/contract/terminal-marks.ts'

/** The prompt at which a session's shell waits. */
export interface Prompt {
  readonly machine: string
  readonly isContinued: boolean
  readonly line?: EditedLine
}

/** What the sessions' shells are doing, from their marks. "This computer" and an exam send none. */
export const useShells = defineStore('shells', () => {
  /** By session, while no command runs in it. */
  const prompts = shallowReactive(new Map<string, Prompt>())
  /** A new object for each line that runs, with its session. */
  const lastRun = shallowRef<{ readonly id: string; readonly text: string }>()
  /** Counts the lines that have ended, in all sessions. */
  const endedLines = ref(0)
  /** The sessions in which a line runs. */
  const running = shallowReactive(new Set<string>())
  /** By session, as of its last prompt. */
  const kubeconfigs = shallowReactive(new Map<string, ShellKubeconfig>())

  function take(sessionId: string, moment: Moment, isReplay: boolean): void {
    const prompt = prompts.get(sessionId)
    if (moment.type === 'prompt') {
      prompts.set(sessionId, { machine: moment.machine, isContinued: moment.isContinued })
      running.delete(sessionId)
      if (moment.kubeconfig) kubeconfigs.set(sessionId, moment.kubeconfig)
      else kubeconfigs.delete(sessionId)
    } else if (moment.type === 'line' && prompt) prompts.set(sessionId, { ...prompt, line: moment })
    else if (moment.type === 'end' && !isReplay) endedLines.value++
    else if (moment.type === 'lost') forget(sessionId)
    else if (moment.type === 'run') {
      prompts.delete(sessionId)
      running.add(sessionId)
      if (!isReplay) lastRun.value = { id: sessionId, text: moment.text }
    }
  }

  function forget(sessionId: string): void {
    for (const bySession of [prompts, running, kubeconfigs]) bySession.delete(sessionId)
  }

  /** The machine on which a session waits for a new command, with nothing typed. */
  function emptyPromptMachine(sessionId: string): string | undefined {
    const prompt = prompts.get(sessionId)
    return prompt?.isContinued || prompt?.line?.text || prompt?.line?.isSearching ? undefined : prompt?.machine
  }

  /** What kubectl would find in a session. A command in another session may have changed the same files since. */
  function kubeconfigOf(sessionId: string): ShellKubeconfig | undefined {
    let newest = kubeconfigs.get(sessionId)
    for (const other of kubeconfigs.values())
      if (other.source === newest?.source && other.readAt > newest.readAt) newest = other
    return newest
  }

  return { prompts, running, lastRun, endedLines, take, forget, emptyPromptMachine, kubeconfigOf }
})
