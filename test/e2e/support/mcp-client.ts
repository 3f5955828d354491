import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport, type StdioServerParameters } from '@modelcontextprotocol/client/stdio'
import { bundle } from './lab-process.ts'

/** A call of each tool that a new lab with a window answers. */
export const sampleCalls = {
  window: {},
  recent_commands: {},
  story: { id: 'Deployment/kube-system/coredns' },
  problems: {},
  kubectl: { args: ['get', 'nodes'] },
  lesson: {},
  manual: { query: 'connect an assistant' },
  show: { view: 'scheduler' },
  suggest_command: { command: 'kubectl create namespace suggested' },
  try_commands: { commands: ['kubectl create namespace tried'], wait_seconds: 1 },
}

export interface McpClient {
  readonly client: Client
  /** Rejects with the text of an error. */
  call(tool: string, input?: object, signal?: AbortSignal): Promise<string>
  kubectl(words: string): Promise<string>
}

export const mcpServer = (home: string, command: string = bundle): StdioServerParameters => ({
  command: process.execPath,
  args: [command, 'mcp'],
  env: { ORRERY_HOME: home },
})

/** Starts `orrery mcp` with the SDK's client, as an assistant does. */
export async function connectMcp(server: StdioServerParameters, name = 'Test assistant'): Promise<McpClient> {
  const client = new Client({ name, version: '1' })
  await client.connect(new StdioClientTransport(server))
  const call: McpClient['call'] = async (tool, input, signal) => {
    const { content, isError } = await client.callTool(
      { name: tool, arguments: { ...input } },
      { signal, timeout: 120_000 },
    )
    const text = content.map((part) => (part.type === 'text' ? part.text : '')).join('')
    if (isError) throw new Error(text)
    // A trial on a busy machine takes several calls.
    return text.startsWith('No verdict yet') ? call(tool, input, signal) : text
  }
  return { client, call, kubectl: (words) => call('kubectl', { args: words.split(' ') }) }
}
