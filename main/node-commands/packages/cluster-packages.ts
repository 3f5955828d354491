/** The packages that nodes have from the start, and that an empty machine can install. */
import { FileInode } from '../../node/runtime/files/inode.ts'
import { cniPlugins } from '../../node/cni.ts'
import { runtimeIdentities } from '../../node/runtime/identity.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { labVersion } from '../../node/runtime/processes/release-binary.ts'
import { declaredSource } from '../../node/systemd/daemon.ts'
import { missingVersion } from '../../programs/packages/notes.ts'
import { availableVersions } from './apt-repository.ts'
import { matches, packagesIn, savePackages } from './package-database.ts'

/** Each executable's program, by path. */
const packages: Readonly<Record<string, { readonly version?: string; readonly programs: Record<string, string> }>> = {
  'containerd.io': {
    version: `${runtimeIdentities.containerd.version.slice(1)}-1`,
    programs: {
      '/usr/bin/containerd': 'containerd',
      '/usr/bin/containerd-shim-runc-v2': 'not-simulated',
      '/usr/bin/ctr': 'ctr',
      '/usr/sbin/runc': 'runc',
    },
  },
  runc: { version: '1.3.4-1', programs: { '/usr/sbin/runc': 'runc' } },
  'cri-tools': { version: '1.36.0-1.1', programs: { '/usr/bin/crictl': 'crictl' } },
  kubectl: { programs: { '/usr/bin/kubectl': 'kubectl' } },
  'kubernetes-cni': {
    version: '1.8.0-1.1',
    programs: Object.fromEntries(cniPlugins.map((name) => [`/opt/cni/bin/${name}`, 'cni'])),
  },
}

export const isClusterPackage = (name: string): boolean => Object.hasOwn(packages, name)

export async function installClusterPackage(context: ProcessContext, name: string, pin = '*'): Promise<void> {
  const { files, stack } = context
  const offered = [...availableVersions(files, name).keys()].find((each) => matches(pin, each))
  const { version = offered ?? `${labVersion(stack.network).slice(1)}-1.1`, programs } = packages[name]!
  if (!matches(pin, version)) throw missingVersion(`${name}=${pin}`, version, 100)
  for (const [path, program] of Object.entries(programs)) {
    files.makeDirectory(path.slice(0, path.lastIndexOf('/')), { parents: true })
    files.place(path, new FileInode('', { program }))
  }
  const others = packagesIn(files).filter((each) => each.name !== name)
  savePackages(files, [...others, { name, version, description: name, status: 'install ok installed' }])
  await context.stdout.write(`Setting up ${name} (${version}) ...\n`)
  if (name !== 'containerd.io') return
  const { path, text } = declaredSource({
    name: 'containerd',
    description: 'containerd container runtime',
    path: '/usr/lib/systemd/system/containerd.service',
    command: '/usr/bin/containerd',
    restartMs: 5_000,
  })
  files.write(path, text)
  files.makeDirectory('/etc/containerd', { parents: true })
  await context.spawn(['/usr/bin/systemctl', 'enable', '--now', 'containerd']).wait()
}
