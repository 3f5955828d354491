/** Compares an assistant's reads with the built-in kubectl, in a node's terminal and as a command of the host. */
import { connectBridge } from '../e2e/support/bridge-client.ts'
import { orrery, startLab } from '../e2e/support/lab-process.ts'
import { connectMcp, mcpServer } from '../e2e/support/mcp-client.ts'
import { median } from './median.ts'

const [rounds = 15] = process.argv.slice(2).map(Number)
const lab = await startLab(['--no-open'])

/** After one round to warm up. */
async function timed(work: () => Promise<unknown>): Promise<number> {
  const times: number[] = []
  for (let round = 0; round <= rounds; round++) {
    const start = performance.now()
    await work()
    times.push(performance.now() - start)
  }
  return median(times.slice(1))
}

try {
  const bridge = await connectBridge(lab.facts.window!)
  await bridge.call('settings.set', { assistant: 'read' })
  const { id } = await bridge.call('terminal.open', { target: { kind: 'node', machine: '' }, columns: 200, rows: 50 })
  let onEnd = (): void => {}
  bridge.listen('terminal.output', { id }, (event) => event.type === 'data' && event.data.includes('end0') && onEnd())
  const type = (line: string): Promise<void> =>
    new Promise((resolve, reject) => {
      onEnd = resolve
      bridge.call('terminal.write', { id, data: `${line}; echo end$?\r` }).catch(reject)
    })
  await type('kubectl create secret generic db --from-literal=password=plum-Orbit-7731')
  await type('kubectl create deployment web --image=nginx --replicas=10; kubectl rollout status deployment/web')
  const { client, call, kubectl } = await connectMcp(mcpServer(lab.home))
  for (const words of ['get pods -A', 'describe deployment web', 'get pods -o yaml']) {
    // Both run the same code in one thread, so the first would pay for compiling it.
    await timed(() => kubectl(words).then(() => type(`kubectl ${words}`)))
    const tool = await timed(() => kubectl(words))
    const against = (ms: number): string => `${ms.toFixed(1)} ms (${(tool / ms).toFixed(2)}×)`
    const node = against(await timed(() => type(`kubectl ${words}`)))
    const host = against(
      await timed(() => orrery(['kubectl', ...words.split(' ')], { KUBECONFIG: lab.facts.kubeconfig })),
    )
    console.log(`kubectl ${words}: ${tool.toFixed(1)} ms; in a node's terminal ${node}; on the host ${host}`)
  }
  for (const tool of ['window', 'recent_commands', 'story', 'problems'])
    console.log(`${tool}: ${(await timed(() => call(tool))).toFixed(1)} ms`)
  await client.close()
} finally {
  await lab.stop()
}
