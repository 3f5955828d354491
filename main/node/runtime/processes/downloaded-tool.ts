/** A native binary cannot run, so a downloaded release of a built-in tool is replaced by that tool. */
import { FileInode, type Inode } from '../files/inode.ts'
import { baseName } from '../files/path.ts'
import type { ProcessContext, Program, ProgramLookup } from './program.ts'
import { readReleaseBinary } from './release-binary.ts'

const tools = `containerd crictl ctr etcd etcdctl etcdutl helm jq kube-apiserver kube-controller-manager kube-proxy
  kind kube-scheduler kubeadm kubectl kubectx kubelet kubens kustomize minikube mongosh runc yq`.split(/\s+/)
const elfMagic = [0x7f, 0x45, 0x4c, 0x46]

/** The binaries whose note has been shown. Later runs only count it. */
const noted = new WeakSet<Inode>()

function toolOf(inode: Inode, path: string): string | undefined {
  const name = baseName(path).replace(/[-_]linux[-_]?(?:amd)?64$/, '')
  if (inode.kind !== 'file' || !tools.includes(name) || readReleaseBinary(inode)) return undefined
  const head = inode.slice(0, elfMagic.length)
  return elfMagic.every((byte, at) => head[at] === byte) ? name : undefined
}

function note(context: ProcessContext, tool: string, silent = false): void {
  context.notSimulated(`the downloaded release of ${tool}`, `the built-in ${tool} stands in`, {
    manual: 'differences.md#packages',
    silent,
  })
}

/** The program that runs in place of a native binary, if there is one. */
export function downloadedTool(inode: Inode, path: string, programs: ProgramLookup): Program | undefined {
  const tool = toolOf(inode, path)
  const program = tool === undefined ? undefined : programs.get(tool)
  if (tool === undefined || !program) return undefined
  return (context) => {
    note(context, tool, noted.has(inode))
    noted.add(inode)
    return program(context)
  }
}

/**
 * The file that cp and install copy to `target`. Into a system directory they copy the built-in tool, because a
 * release's archive and two copies of its binary exceed the limit on stored files.
 */
export function installedCopy(context: ProcessContext, inode: FileInode, target: string): FileInode {
  const program = /^(?:\/usr(?:\/local)?)?\/s?bin\/[^/]+$/.test(target) ? toolOf(inode, target) : undefined
  if (program === undefined) return inode
  note(context, program)
  return new FileInode('', { program, mode: inode.mode })
}
