import { versionInfoOf } from '../../../control-plane/apiserver/health/version.ts'
import { formatYaml } from '../../../api/machinery/codec/yaml-format.ts'
import type { Run } from '../run.ts'

export async function version(run: Run): Promise<void> {
  const { major, minor, gitCommit, gitTreeState, buildDate, goVersion, compiler, platform } = versionInfoOf(run.version)
  const gitVersion = run.version
  const output = run.text('output') ?? ''
  if (output === 'short') return run.print(gitVersion)
  // Omits the emulation version fields, which only an API server reports.
  const clientVersion = { major, minor, gitVersion, gitCommit, gitTreeState, buildDate, goVersion, compiler, platform }
  if (output === 'json') return run.print(JSON.stringify({ clientVersion }, null, 2))
  if (output === 'yaml') return run.print(formatYaml({ clientVersion }))
  if (output !== '') throw new Error(`invalid output format: ${output}`)
  const fields = {
    Major: major,
    Minor: minor,
    EmulationMajor: '',
    EmulationMinor: '',
    MinCompatibilityMajor: '',
    MinCompatibilityMinor: '',
    GitVersion: gitVersion,
    GitCommit: gitCommit,
    GitTreeState: gitTreeState,
    BuildDate: buildDate,
    GoVersion: goVersion,
    Compiler: compiler,
    Platform: platform,
  }
  await run.print(
    `kubeadm version: &version.Info{${Object.entries(fields)
      .map(([name, value]) => `${name}:${JSON.stringify(value)}`)
      .join(', ')}}`,
  )
}
