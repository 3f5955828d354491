import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { debianCommands, serverCommands } from '../../node/runtime/files/real-commands.ts'
import { unsimulatedProgram } from '../../node/runtime/images/missing-commands.ts'
import { ifInstalled } from '../../kernel/host-advice.ts'

const otherPackageManagers = 'brew yum dnf apk snap zypper pacman rpm choco winget scoop'
const onComputer = ifInstalled('run it in a "This computer" tab, where it uses this lab')

/** `code` is missing only in an exam. */
const otherEditors = 'emacs code codium vscode subl gedit nvim pico notepad'

/** Suggested alternatives for tools that tutorials use but nodes do not have. */
const advice: Readonly<Record<string, string>> = {
  'minikube kind cloud-provider-kind': 'it is built into every node except empty machines, which have no cluster',
  'k3d k3s microk8s k0s kops eksctl vagrant multipass': 'this lab is already a cluster; skip the step and use kubectl',
  'tmux screen byobu': 'open another terminal tab, or use Ctrl-Z and fg',
  [otherPackageManagers]: 'this node runs Debian; use apt-get',
  nerdctl: "use docker or podman, and crictl for the kubelet's containers",
  buildah: 'use podman build',
  'docker-compose': 'nodes have no Compose; use docker run, or kubectl apply',
  'stern kubetail': 'use kubectl logs -f -l SELECTOR --prefix',
  'gcloud aws az doctl': 'this lab does not use a cloud account; skip the step and use kubectl',
  'istioctl linkerd kubeseal flux argocd velero skaffold tilt krew terraform cilium calicoctl trivy': onComputer,
  'cmctl egctl helmfile kubeconform kubecolor kyverno oc': onComputer,
  'kube-bench': 'read the flags in /etc/kubernetes/manifests and /var/lib/kubelet/config.yaml',
  'cosign notation syft grype crane skopeo oras regctl dive': `nodes cannot sign, scan or copy images; ${ifInstalled('use a "This computer" tab', 'skip the step')}`,
  'sops age age-keygen vault': `nodes cannot encrypt files; ${ifInstalled('use a "This computer" tab', 'skip the step')}`,
  'prometheus promtool amtool': 'read a /metrics page with curl or kubectl get --raw, or use kubectl top',
  'kubesec kube-score kube-linter kubescape kube-hunter kubeval polaris popeye pluto conftest opa checkov hadolint':
    onComputer,
  'falco sysdig strace ltrace bpftrace': 'programs make no system calls here; skip the step',
  'ab wrk siege k6 vegeta': 'use curl in a loop',
  'grpcurl websocat': onComputer,
  'objdump readelf nm': 'programs have no machine code here; use strings or hexdump on other files',
  'tshark wireshark': 'use tcpdump, or packet-trace to follow a packet',
  [otherEditors]: 'use vim or nano',
  'htop btop': 'use top, or kubectl top',
  python: 'use python3',
  htpasswd: 'run apt-get install apache2-utils, or use openssl passwd -apr1',
  'bc patch unzip': 'install the package of that name with apt-get',
  'psql pg_isready': 'run apt-get install postgresql-client',
  'mysql mariadb': 'run apt-get install mariadb-client',
  'redis-cli': 'run apt-get install redis-tools',
  'zip zstd 7z': 'use tar and gzip',
  'dos2unix unix2dos': 'use sed or tr',
  rsync: 'use scp or cp',
  'bat batcat rg fzf yamllint pv mtr whois iperf3 mkcert step': 'skip the step, or use a standard tool',
  'pip pip3': 'nodes have only the standard library; run a python image with kubectl run',
  'go java node npm make gcc': `nodes have no build tools; ${ifInstalled('use a "This computer" tab')}`,
  'socat ncat nmap': 'use nc',
  'http httpie': 'use curl',
  'cfssl cfssljson': 'use openssl',
  'ssh-agent ssh-add': 'ssh between nodes needs no key',
  lsb_release: 'read /etc/os-release',
  'ufw firewall-cmd': 'nodes have no firewall; skip the step',
  'setenforce getenforce': 'this node runs Debian with AppArmor; skip the step',
  'open xdg-open': ifInstalled('use kubectl port-forward and your own browser, or curl', 'use curl'),
}

export function adviceFor(tool: string): string | undefined {
  return Object.entries(advice).find(([names]) => names.split(' ').includes(tool))?.[1]
}

/** Tools that a real node lacks too, where the advice is about the machine and not about a limit of the simulation. */
const foreignTools =
  /^(?:code|minikube|kind|k3[ds]|microk8s|k0s|kops|eksctl|vagrant|multipass|brew|yum|dnf|apk|zypper|pacman|rpm|choco|winget|scoop|python|htpasswd|bc|patch|unzip|psql|pg_isready|mysql|mariadb|redis-cli|[gs]etenforce|open|xdg-open)$/

/** Runs in place of a missing command. It has no file, so `command -v` still reports it as missing. */
export function missingTool(command: string): Program | undefined {
  const tool = command.replace(/^(?:\/usr)?\/s?bin\//, '')
  const instead = adviceFor(tool)
  if (instead === undefined)
    return `${debianCommands} ${serverCommands}`.split(/\s+/).includes(tool) ? unsimulatedProgram : undefined
  return async (context) => {
    const hint =
      (otherPackageManagers.split(' ').includes(tool) && alreadyInstalled(context)) ||
      (otherEditors.split(' ').includes(tool) && context.which('code') && 'use code, vim or nano') ||
      instead
    if (foreignTools.test(tool)) await context.stderr.write(`${tool}: command not found; ${hint}\n`)
    else context.notSimulated(`the command ${tool}`, hint, { manual: 'differences.md#node-tools' })
    return 127
  }
}

/** Advice for a line such as `brew install minikube`, if the node has everything that it names. */
function alreadyInstalled({ argv, files }: ProcessContext): string | undefined {
  const at = argv.indexOf('install')
  const names = at < 0 ? [] : argv.slice(at + 1).filter((word) => !word.startsWith('-'))
  const hasAll = names.length > 0 && names.every((name) => /^\w[\w-]*$/.test(name) && files.exists(`/usr/bin/${name}`))
  return hasAll ? `this node already has ${names.join(', ')}; for other packages, use apt-get` : undefined
}
