import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { FlagValues } from '../../../main/api/machinery/flags/values.ts'
import { globalFlags } from '../../../main/cli/common/global-flags.ts'
import { nodeConnector } from '../../../main/cli/kubectl/main.ts'
import { processEnvironment } from '../../../main/cli/process-streams.node.ts'
import { normalise } from '../normalise.ts'
import { runOurs, wordsOf, type Outcome } from '../tools.ts'
import { files, setup } from './forms.ts'
import { startRecordingProxy } from './recording-proxy.ts'

/** A command's observable effects: its output, its requests, and the resulting kubeconfig. */
export interface Observed extends Outcome {
  readonly requests: readonly string[]
  readonly kubeconfig: string
}

export interface Observer {
  observe(tool: typeof runOurs, line: string, flag?: string): Promise<Observed>
  close(): void
}

/** ext4 writes a file that was overwritten in place to the drive at once, which takes longer than most commands. */
function recreate(path: string, text: string): void {
  rmSync(path, { force: true })
  writeFileSync(path, text)
}

/** Fills the lab's default namespace, then runs commands against that state, one at a time. */
export async function startObserver(labConfig: string): Promise<Observer> {
  const folder = mkdtempSync(join(tmpdir(), 'parity-flags-'))
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  const inLab = async (line: string): Promise<string> => {
    const { out, err, code } = await runOurs({ argv: wordsOf(line), kubeconfig: labConfig, folder })
    if (code !== 0) throw new Error(`${line}: ${err}`)
    return out
  }
  for (const line of setup) await inLab(line)
  const node = await inLab('get pod solo -o jsonpath={.spec.nodeName}')
  const { connector, close } = nodeConnector({ ...processEnvironment(), variables: { KUBECONFIG: labConfig } })
  const proxy = await startRecordingProxy(connector.transport(connector.access(new FlagValues(globalFlags))))
  const kubeconfig = join(folder, 'kubeconfig')
  const config = JSON.stringify({
    clusters: [{ name: 'c', cluster: { server: proxy.url } }],
    users: [{ name: 'u', user: { token: 'secret' } }],
    contexts: [{ name: 'c', context: { cluster: 'c' } }],
    'current-context': 'c',
  })
  // An editor that records the line endings that it receives, and changes a label.
  writeFileSync(
    join(folder, 'editor.sh'),
    `tr -dc '\\r' < "$1" | head -c 1 > "${folder}/seen"; sed -i -e 's/tier: front/tier: edited/' -e 's/"tier": "front"/"tier": "edited"/' "$1"`,
  )
  const masked = (text: string): string =>
    normalise(text, '(none)', folder).replace(
      /(LIVE|MERGED|kubectl-edit)-\w+|\d{4}-\d\d-\d\d[ T][\d:.]+|^[IWE]\d{4} [\d:.]+ +\d+/gm,
      '…',
    )
  const known = new Map<typeof runOurs, Map<string, Observed>>()
  return {
    async observe(tool, line, flag) {
      const argv = wordsOf(line.replace('$NODE', node))
      if (flag) argv.splice(argv.includes('--') ? argv.indexOf('--') : argv.length, 0, flag)
      const cache = known.get(tool) ?? new Map<string, Observed>()
      known.set(tool, cache)
      const key = argv.join(' ')
      if (!cache.has(key)) {
        recreate(kubeconfig, config)
        recreate(join(folder, 'seen'), '')
        const { out, err, code } = await tool({ argv, kubeconfig, folder, editor: `sh ${folder}/editor.sh` })
        cache.set(key, {
          out: masked(out + readFileSync(join(folder, 'seen'), 'utf8')),
          // Neither a deprecation notice nor the error about the proxy's short watches counts as an effect.
          err: masked(err.replace(/^(Flag --\S+ has been deprecated|.*watch ended with error).*\n/gm, '')),
          code,
          requests: proxy.take().map(masked),
          kubeconfig: readFileSync(kubeconfig, 'utf8'),
        })
      }
      return cache.get(key)!
    },
    close() {
      proxy.close()
      close()
      rmSync(folder, { recursive: true, force: true })
    },
  }
}
