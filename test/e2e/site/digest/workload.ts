/** Runs unchanged in Node and, bundled as the site's workers are, in a browser. */
import { Cluster } from '../../../../main/cluster/cluster.ts'
import { imageCatalogue } from '../../../../main/cluster/spec/image-catalogue.ts'
import { standardSpec } from '../../../../main/cluster/spec/spec.ts'
import { ConsoleSessions } from '../../../../main/cluster/console/console-sessions.ts'
import { commandRunner } from '../../../../main/cluster/console/run-command.ts'
import { createPki } from '../../../../main/control-plane/apiserver/pki/pki.node.ts'
import { requestSignatureProblem } from '../../../../main/control-plane/apiserver/pki/request-signature.node.ts'
import { es256Tokens } from '../../../../main/control-plane/apiserver/pki/tokens.node.ts'
import { entropyOf } from '../../../../main/kernel/entropy.node.ts'
import { nodeHost } from '../../../../main/kernel/host.node.ts'
import { RandomSource } from '../../../../main/kernel/random.ts'
import { digestObjects } from '../../../../main/experiments/replay/content-digest.ts'
import { engineSteps, seededSteps, type Step } from './steps.ts'

export interface Report {
  /** After the seeded steps. The digest covers each event's time and cause, and every stored object. */
  readonly trace: { readonly digest: number; readonly events: number; readonly now: number }
  readonly outputs: Readonly<Record<string, string>>
  readonly wallMs: Readonly<Record<string, number>>
}

const seed = 7
const epoch = Date.UTC(2026, 0, 5, 9)

export async function runWorkload(): Promise<Report> {
  const pki = createPki({ now: epoch, random: new RandomSource(seed).stream('keys') })
  const cluster = new Cluster({
    spec: standardSpec('digest', seed),
    host: nodeHost,
    epoch,
    randomness: { entropy: entropyOf(String(seed)), isRestart: false },
    tokens: es256Tokens(pki.tokenKey),
    verifyRequest: requestSignatureProblem,
    caCertificate: pki.ca.certificate,
    keyPairs: pki,
    images: imageCatalogue,
  })
  const { kernel } = cluster
  digestObjects(kernel)
  cluster.boot()
  const run = commandRunner(cluster, new ConsoleSessions(cluster))
  const outputs: Record<string, string> = {}
  const wallMs: Record<string, number> = {}
  async function runSteps(steps: readonly Step[]): Promise<void> {
    for (const { name, script } of steps) {
      const start = Date.now()
      outputs[name] = (
        await kernel.settle(run({ machine: '', argv: ['timeout', '500', 'bash', '-c', script], fast: false }))
      ).output
      wallMs[name] = Date.now() - start
    }
  }
  try {
    await kernel.settle(cluster.ready)
    await runSteps(seededSteps)
    const trace = { digest: kernel.digest.value, events: kernel.executed, now: kernel.now() }
    await runSteps(engineSteps)
    return { trace, outputs, wallMs }
  } finally {
    for (const machine of cluster.machines.values()) machine.powerOff()
  }
}
