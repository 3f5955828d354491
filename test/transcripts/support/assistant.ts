/** `@assistant` and `@type`: what the tools of `orrery mcp` answer. */
import { parse } from 'yaml'
import { assistantService } from '../../../main/experiments/assistant/service.node.ts'
import { listProblems } from '../../../main/cluster/lab-problems.ts'
import { consoleLabel, ConsoleSessions, type ConsoleInput } from '../../../main/cluster/console/console-sessions.ts'
import { answerTool, type ReadCluster } from '../../../main/lab/assistant/answers.ts'
import type { ToolName } from '../../../main/lab/assistant/tools.ts'
import type { SimulatedLab } from '../../simulation/support/simulated-lab.ts'

export class TranscriptAssistant {
  readonly #lab: SimulatedLab
  readonly #reader: ReadCluster

  constructor(lab: SimulatedLab) {
    const { cluster } = lab
    const serve = assistantService(cluster, () => (durationMs) => cluster.kernel.runFor(durationMs))
    this.#lab = lab
    this.#reader = {
      problems: async (namespace) => listProblems(cluster, { namespace, expectedDenials: [] })!,
      ask: async (name, request) => {
        let isWaiting = name === 'kubectl'
        const answer = serve({ name, request })
        void answer.catch(() => {}).then(() => (isWaiting = false))
        while (isWaiting) await new Promise(setImmediate).then(() => cluster.kernel.runFor(0.1))
        return answer as Promise<never>
      },
    }
  }

  /** At a login's prompt, since only such lines keep their output. */
  async type(line: string): Promise<void> {
    const { cluster } = this.#lab
    const sessions = new ConsoleSessions(cluster)
    const inputs: ConsoleInput[] = [
      { type: 'open', id: 1, machine: '', tty: true, stdin: true, columns: 160 },
      { type: 'input', id: 1, bytes: btoa(`${line.replaceAll('\n', '\r')}\r`) },
      { type: 'close', id: 1 },
    ]
    for (const input of inputs) {
      cluster.inputs.enter(consoleLabel, input, () => sessions.apply(input))
      await cluster.kernel.runFor(5_000)
    }
  }

  /** There is no window, and a trial runs in the lab itself. */
  call(tool: string, fields: string): Promise<string> {
    return answerTool(tool as ToolName, parse(`{${fields}}`) as object, {
      ...this.#reader,
      labTitle: 'standard',
      situation: { access: 'try', options: {}, lesson: null, showsRealCluster: false },
      window: undefined,
      inBranch: (work) => work(this.#reader),
    }).then(
      (text) => text.replace(/(?<=story )\w{8}-\w+/g, 'ID').replace(/(?<=Revision: )\d+/g, 'REV'),
      (error: Error) => `Error: ${error.message}`,
    )
  }
}
