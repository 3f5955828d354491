import { kubeadmReleases } from '../../../api/machinery/kubeadm-releases.ts'
import { defaultMaxPods } from '../../../node/kubelet/config/defaults.ts'
import { certificatesFolder } from '../../../node/kubelet/config/paths.ts'
import { mergeFlags } from '../overrides.ts'
import type { Run } from '../run.ts'
import {
  instanceConfigPath,
  instanceConfiguration,
  kubeletConfigPath,
  kubeletEnvironment,
  kubeletFlagsPath,
} from '../kubelet-config.ts'

const endpointLine = /^containerRuntimeEndpoint:[ \t]*(["']?)([^"'\s]+)\1.*/m

async function writeInstanceConfiguration(run: Run): Promise<void> {
  run.write(instanceConfigPath, instanceConfiguration(run.environment.machine.containerRuntime))
  await run.print(`[kubelet-start] Writing kubelet configuration to file "${instanceConfigPath}"`)
}

/** Writes the cluster's KubeletConfiguration, with this node's CRI socket and, unless it sets one, pod limit. */
export async function writeKubeletConfiguration(run: Run, text: string): Promise<void> {
  // A node that joined in an earlier release of Orrery lacks the file.
  if (!run.context.files.exists(instanceConfigPath)) await writeInstanceConfiguration(run)
  const instance = run.read(instanceConfigPath)
  const endpoint = endpointLine.exec(instance)?.[2]
  if (endpoint === undefined) throw new Error(`${instanceConfigPath} has no containerRuntimeEndpoint`)
  if (/^[ \t]*[^\s#-]/m.test(instance.replace(endpointLine, '')))
    run.context.notSimulated('other fields in instance-config.yaml', 'only containerRuntimeEndpoint is applied')
  const { podsMax } = run.environment.machine
  const limit = podsMax === defaultMaxPods || /^maxPods:/m.test(text) ? '' : `\nmaxPods: ${podsMax}`
  run.write(
    kubeletConfigPath,
    text
      .replace(/^containerRuntimeEndpoint:.*/m, () => `containerRuntimeEndpoint: ${endpoint}`)
      .replace(/^kind:.*/m, `$&${limit}`),
  )
  await run.print(
    '[patches] Applied patch of type "application/strategic-merge-patch+json" to target "kubeletconfiguration"',
    `[kubelet-start] Writing kubelet configuration to file "${kubeletConfigPath}"`,
  )
}

export async function startKubelet(run: Run, configuration: string): Promise<void> {
  const { systemd, kubeletFlags } = run.environment
  await systemd.stop('kubelet')
  await writeInstanceConfiguration(run)
  await writeKubeletConfiguration(run, configuration)
  const { sortsExtraArgs } = kubeadmReleases[run.release]
  const flags = mergeFlags(kubeletFlags, run.flags.kubeletArguments ?? [], sortsExtraArgs)
  run.write(kubeletFlagsPath, kubeletEnvironment(flags))
  await run.print(
    `[kubelet-start] Writing kubelet environment file with flags to file "${kubeletFlagsPath}"`,
    '[kubelet-start] Starting the kubelet',
  )
  // kubeadm runs `systemctl daemon-reload` before it starts a service.
  systemd.reload()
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
