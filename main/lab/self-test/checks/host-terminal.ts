import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { readTextFile } from '../../host/read-text-file.ts'
import { until, type Check, type CheckContext } from './context.ts'

const promptLabel = '[this computer]'
/** cmd.exe's "Terminate batch job (Y/N)?", in any language. */
const batchQuestion = /\(\p{L}\/\p{L}\) ?\?/u
const interruptLimitMs = 20_000

/** A "This computer" tab. Its screen never reaches the report, because a prompt can show anything. */
interface Tab {
  readonly workspace: string
  type(text: string): void
  /** What was printed since the last keystroke. Throws if the shell has exited. */
  printed(): string
}

/** Shared, because PowerShell is slow to start. A process has one lab. */
let sharedTab: Promise<Tab> | undefined

async function openTab(context: CheckContext): Promise<Tab> {
  const { lab, terminals } = await context.open()
  context.step('starting the shell')
  const { id } = await terminals.open({ kind: 'shell' }, 200, 50)
  let screen = ''
  let exitCode: number | undefined
  terminals.listen(
    id,
    (event) => {
      if (event.type === 'data') screen += event.data
      if (event.type === 'exit') exitCode = event.exitCode
      // A window answers these queries, and PowerShell and fish wait for that.
      if (event.type === 'data' && event.data.includes('\x1b[6n')) terminals.write(id, '\x1b[1;1R')
      if (event.type === 'data' && ['\x1b[c', '\x1b[0c'].some((query) => event.data.includes(query)))
        terminals.write(id, '\x1b[?1;2c')
    },
    () => {},
  )
  const tab: Tab = {
    workspace: lab.workspace,
    type(text) {
      screen = ''
      terminals.write(id, text)
    },
    printed() {
      if (exitCode !== undefined) throw new Error(`the shell exited with code ${exitCode}`)
      return stripVTControlCharacters(screen)
    },
  }
  context.step('waiting for the prompt')
  await until(() => tab.printed().includes(promptLabel))
  return tab
}

/** Types a line, and returns a test of whether it has finished. The syntax is that of every supported shell. */
function typeLine(tab: Tab, line: string, marker: string): () => boolean {
  tab.type(`${line}; echo done > ${marker}\r`)
  return () => tab.printed().includes(promptLabel) && existsSync(join(tab.workspace, marker))
}

export const hostTerminal: Check = async (context) => {
  const tab = await (sharedTab ??= openTab(context))
  context.step('running kubectl in the shell')
  await until(typeLine(tab, 'kubectl get nodes -o name > nodes.txt 2>&1', 'listed.txt'))
  const output = readTextFile(join(tab.workspace, 'nodes.txt'))
  if (!output.includes('node/controlplane')) throw new Error(`kubectl did not list the node\n${output}`)
}

export const interrupt: Check = async (context) => {
  const tab = await (sharedTab ??= openTab(context))
  context.step('starting kubectl get --watch in the shell')
  tab.type('kubectl get namespaces --watch -o name\r')
  await until(() => tab.printed().includes('namespace/kube-system'))
  context.step('waiting for the prompt after Ctrl-C')
  tab.type('\x03')
  const deadline = performance.now() + interruptLimitMs
  await until(() => {
    if (batchQuestion.test(tab.printed())) throw new Error('cmd.exe asks whether to terminate the batch job')
    if (tab.printed().includes(promptLabel)) return true
    if (performance.now() > deadline) throw new Error(`kubectl still runs after ${interruptLimitMs / 1000} s`)
    return false
  })
  context.step('running a command after Ctrl-C')
  await until(typeLine(tab, 'echo next', 'interrupted.txt'))
}
