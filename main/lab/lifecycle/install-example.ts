import type { RunCommand } from '../../cluster/console/run-command.ts'
import { addExampleFiles } from '../store/example-files.ts'

/** On the first node's disk, so a reset installs the shop again, and a restart keeps what the user made of it. */
const marker = '/var/lib/shop-installed'

/**
 * After a restart, objects report their old status until their pods have started again, so the script can stop waiting
 * too soon at any step. It is safe to run again, so it is repeated for as long as such pods may need.
 */
const install = `
  until sh /root/workspace/shop/install.sh; do
    [ $SECONDS -lt 180 ] || exit 1
    sleep 10
  done
  touch ${marker}`

/** Runs the shop's own install script in a ready cluster, unless that was done before. Rejects if it fails. */
export async function installExample(run: RunCommand, workspace: string, product: string): Promise<void> {
  if ((await run({ machine: '', argv: ['test', '-e', marker], fast: false })).exitCode === 0) return
  await addExampleFiles(workspace, product)
  // Otherwise the window would tell of the script's commands as the user's own.
  const untraced = ['env', 'ORRERY_UNTRACED=1']
  const argv = [...untraced, 'bash', '-c', install]
  const { exitCode, output } = await run({ machine: '', argv, fast: true })
  if (exitCode !== 0) throw new Error(output.trim().split('\n').at(-1))
}
