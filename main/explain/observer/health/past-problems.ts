import type { ComponentFault, ComponentProblem } from '../../../../preload/contract/component-health.ts'
import { machineOf } from '../../../../preload/contract/process-id.ts'
import { namespaceOfKey } from '../../../api/machinery/component-record.ts'
import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import type { Trace } from '../../../kernel/trace.ts'
import type { RunStart } from '../../../node/runtime/processes/user-commands.ts'
import type { Command } from '../history/command.ts'
import type { History } from '../history/history.ts'
import type { StoredRecord } from '../history/record-store.ts'
import type { Contacts } from '../recording/contacts.ts'
import { isMachineRecord } from '../recording/machine-records.ts'
import type { Instance } from './facts/instances.ts'
import { serverAt } from './faults/call-failure.ts'
import type { Survey } from './survey.ts'

/** A fault that has led to no problem by then starts no more surveys. */
const noticedMs = 120_000
/** A script's programs share a survey. */
const gapMs = 1_000
const surveysMax = 100

/** The root cause, if the API server cannot serve. */
function outageOf(survey: Survey, server: Instance | undefined): ComponentFault | undefined {
  const fault = server && survey.report(server, 0).fault
  if (fault?.dependency) return survey.report(fault.dependency, 0).fault
  return fault?.state === 'down' ? fault : undefined
}

/**
 * Components can be judged only in the present. So after a fault, this surveys them as each action of the user begins,
 * and notes the outage that a command meets.
 */
export class PastProblems {
  /** Oldest first. */
  readonly #surveys: { readonly time: number; readonly problems: readonly ComponentProblem[] }[] = []
  readonly #history: History
  readonly #survey: () => Survey
  #surveyedAt = 0
  #fault: { readonly story: Command | undefined; readonly time: number } | undefined

  constructor(trace: Trace, history: History, contacts: Contacts, survey: () => Survey) {
    this.#history = history
    this.#survey = survey
    trace.on<RunStart>('run-start', () => this.#keep(gapMs))
    history.listeners.add((record) => this.#recorded(record))
    contacts.onUserCall = (machine, to, status) => {
      const command = history.commands.ofSpan(trace.current)
      if (!command?.running) return
      if (status !== undefined && status < 500) command.outage = undefined
      if (status !== undefined || command.outage) return
      const now = survey()
      const from = now.cluster.nodes.get(machine)
      command.outage = from && outageOf(now, serverAt(now, 'api-server', from, to))
    }
  }

  /** As the last action until then found them. */
  at(time: number): readonly ComponentProblem[] {
    return this.#surveys.findLast((each) => each.time <= time)?.problems ?? []
  }

  /** The last version of a problem that matches. */
  find(matches: (fault: ComponentFault) => boolean): ComponentFault | undefined {
    return this.#surveys.flatMap(({ problems }) => problems.map(({ fault }) => fault)).findLast(matches)
  }

  #recorded(record: StoredRecord): void {
    const { command, request, process } = record
    if (isMachineRecord(record)) {
      // An injected fault is recorded before it takes effect, and an edit only once the kubelet has read it.
      const time = this.#history.now()
      if (command !== this.#fault?.story && command?.origin === 'fault' && command.startedAt === time) this.#keep(1)
      this.#fault = { story: command, time }
    }
    // Some components are Deployments and DaemonSets there.
    if (request?.userRoot && request.writes.some(({ object }) => isSystemNamespace(namespaceOfKey(object))))
      this.#fault = { story: command, time: this.#history.now() }
    if (!command || !request?.userRoot || command.outage || !(Number(request.span.attributes.code) >= 500)) return
    const now = this.#survey()
    command.outage = outageOf(now, now.find({ component: 'api-server', name: machineOf(process) }))
  }

  #keep(sinceMs: number): void {
    const time = this.#history.now()
    const last = this.#surveys.at(-1)?.problems ?? []
    const isSound = !this.#fault || (last.length === 0 && this.#surveyedAt > this.#fault.time + noticedMs)
    if (isSound || time - this.#surveyedAt < sinceMs) return
    this.#surveyedAt = time
    const { problems } = this.#survey().view()
    const gistOf = (all: typeof problems): string => JSON.stringify(all.map(({ fault }) => [fault.id, fault.cause]))
    if (gistOf(problems) !== gistOf(last) && this.#surveys.push({ time, problems }) > surveysMax) this.#surveys.shift()
  }
}
