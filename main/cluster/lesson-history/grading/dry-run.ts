import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import type { DryRun } from './lifted-rules.ts'

const errorFile = '/run/orrery-dry-run'
const script = `printf %s "$0" | ORRERY_UNTRACED=1 kubectl create -f - --dry-run=server --request-timeout=3s \\
  --as="system:serviceaccount:kube-system:$1" >/dev/null 2>${errorFile}`

/** Uses the node's kubectl, so that every admission plugin, policy and webhook has its say. */
export function kubectlDryRun(context: ProcessContext): DryRun {
  return async (pod, account) => {
    const code = await context.spawn(['/bin/sh', '-c', script, JSON.stringify(pod), account]).wait()
    return code !== 0 && context.files.exists(errorFile) ? context.files.readText(errorFile) : undefined
  }
}
