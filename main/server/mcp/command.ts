import { readFileSync } from 'node:fs'
import { finished } from 'node:stream/promises'
import { parseArgs } from 'node:util'
import {
  CLIENT_INFO_META_KEY,
  fromJsonSchema,
  McpServer,
  type Implementation,
  type JsonSchemaType,
  type ServerContext,
} from '@modelcontextprotocol/server'
import { serveStdio, StdioServerTransport } from '@modelcontextprotocol/server/stdio'
import { tools } from '../../lab/assistant/tools.ts'
import { labNameProblem, productFolder } from '../../lab/host/paths.ts'
import { printable } from '../../lab/rehearsal/reports/printable.ts'
import { checkedLines } from './checked-lines.ts'
import { LabLink } from './lab-link.ts'
import { instructions, tutorPrompt } from './prompts.ts'

export const usage = `Let your own AI assistant see a running lab, through the Model Context Protocol on stdin and stdout.

Usage:
  orrery mcp [LAB]

Your assistant starts this command. The window's Settings has the configuration to copy.
LAB defaults to the lab of this shell (ORRERY_LAB, or a lab's KUBECONFIG), or else to the only one that is running.
A lab answers only if you allow it in Settings, or start it with --headless --allow-assistant.
`

const progressPeriodMs = 5_000

/** A trial can take longer than a client waits in silence. Returns how to stop. */
function reportProgress(request: ServerContext['mcpReq']): () => void {
  const progressToken = request._meta?.progressToken
  if (progressToken === undefined) return () => {}
  let progress = 0
  const notify = (): void =>
    void request
      .notify({ method: 'notifications/progress', params: { progressToken, progress: ++progress } })
      .catch(report)
  notify()
  const timer = setInterval(notify, progressPeriodMs)
  return () => clearInterval(timer)
}

function serverOf(link: LabLink): McpServer {
  const { version } = JSON.parse(readFileSync(`${productFolder()}/package.json`, 'utf8')) as { version: string }
  const server = new McpServer({ name: 'orrery', title: 'Orrery', version }, { instructions })
  for (const [name, { title, description, input, changesWindow }] of Object.entries(tools)) {
    const annotations = { readOnlyHint: !changesWindow, destructiveHint: false, openWorldHint: false }
    const inputSchema = fromJsonSchema(input as JsonSchemaType)
    // The SDK turns a rejection into a result with `isError`.
    server.registerTool(name, { title, description, inputSchema, annotations }, async (given, { mcpReq }) => {
      // Newer revisions of the protocol name the client in each request, and older ones once.
      const envelope = mcpReq.envelope as Record<string, Implementation | undefined> | undefined
      const client = envelope?.[CLIENT_INFO_META_KEY] ?? server.server.getClientVersion()
      const stopProgress = reportProgress(mcpReq)
      const text = await link
        .call(client?.title ?? client?.name ?? 'An assistant', name, given, mcpReq.signal)
        .finally(stopProgress)
      return { content: [{ type: 'text', text }] }
    })
  }
  server.registerPrompt('tutor', { title: 'Tutor', description: 'A tutor that hints before it tells' }, () => ({
    messages: [{ role: 'user', content: { type: 'text', text: tutorPrompt } }],
  }))
  return server
}

const report = ({ message }: Error): void =>
  void process.stderr.write(printable([`orrery mcp: ${message.split('\n')[0]}`]))

/** `orrery mcp`. It only relays: the lab enforces every rule. */
export async function mcpCommand(argv: readonly string[]): Promise<number> {
  let link: LabLink
  try {
    const options = { help: { type: 'boolean', short: 'h' } } as const
    const { values, positionals } = parseArgs({ args: [...argv], options, allowPositionals: true })
    if (values.help) return (process.stdout.write(usage), 0)
    const problem = positionals.length > 1 ? 'expected at most one lab name' : positionals.map(labNameProblem)[0]
    if (problem) throw new Error(problem)
    link = new LabLink(positionals[0])
  } catch (error) {
    report(error as Error)
    return 2
  }
  if (process.stdin.isTTY) process.stderr.write(usage)
  const input = process.stdin.pipe(checkedLines((line) => process.stdout.write(line)))
  serveStdio(() => serverOf(link), { transport: new StdioServerTransport(input), onerror: report })
  await finished(process.stdin, { writable: false }).finally(() => link.close())
  return 0
}
