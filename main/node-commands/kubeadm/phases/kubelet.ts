import { kubeadmReleases } from '../../../api/machinery/kubeadm-releases.ts'
import { defaultMaxPods } from '../../../node/kubelet/config/defaults.ts'
import { certificatesFolder } from '../../../node/kubelet/config/paths.ts'
import { runtimeIdentities } from '../../../node/runtime/identity.ts'
import { mergeFlags } from '../overrides.ts'
import type { Run } from '../run.ts'
import { kubeletConfigPath, kubeletEnvironment, kubeletFlagsPath } from '../kubelet-config.ts'

/** Writes the cluster's KubeletConfiguration, with this node's CRI socket and, unless it sets one, pod limit. */
export async function writeKubeletConfiguration(run: Run, text: string): Promise<void> {
  const { containerRuntime, podsMax } = run.environment.machine
  const { socketPath } = runtimeIdentities[containerRuntime]
  const limit = podsMax === defaultMaxPods || /^maxPods:/m.test(text) ? '' : `\nmaxPods: ${podsMax}`
  run.write(
    kubeletConfigPath,
    text
      .replace(/^(containerRuntimeEndpoint:).*/m, `$1 unix://${socketPath.replace(/^\/run/, '/var/run')}`)
      .replace(/^kind:.*/m, `$&${limit}`),
  )
  await run.print(`[kubelet-start] Writing kubelet configuration to file "${kubeletConfigPath}"`)
}

export async function startKubelet(run: Run, configuration: string): Promise<void> {
  const { systemd, kubeletFlags } = run.environment
  await systemd.stop('kubelet')
  await writeKubeletConfiguration(run, configuration)
  const { sortsExtraArgs } = kubeadmReleases[run.release]
  const flags = mergeFlags(kubeletFlags, run.flags.kubeletArguments ?? [], sortsExtraArgs)
  run.write(kubeletFlagsPath, kubeletEnvironment(flags))
  await run.print(
    `[kubelet-start] Writing kubelet environment file with flags to file "${kubeletFlagsPath}"`,
    '[kubelet-start] Starting the kubelet',
  )
  systemd.start('kubelet')
}

export async function waitForKubelet(run: Run): Promise<void> {
  await run.print(
    '[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz. This can take up to 4m0s',
  )
  const from = run.now
  await run.retry(240_000, "the kubelet is not healthy after 4m0s (see 'journalctl -u kubelet')", () =>
    run.dial(10_248),
  )
  await run.print(`[kubelet-check] The kubelet is healthy after ${(run.now - from).toFixed(3)}ms`)
}

export async function waitForKubeletCertificate(run: Run): Promise<void> {
  await run.retry(300_000, 'failed while waiting for TLS bootstrap', () =>
    run.read(`${certificatesFolder}/kubelet-client-current.pem`),
  )
}
