import type { Program } from '../../node/runtime/processes/program.ts'

const onComputer = 'run it in a "This computer" tab, where it uses this lab'

/** Suggested alternatives for tools that tutorials use but nodes do not have. */
const advice: Readonly<Record<string, string>> = {
  'minikube kind k3d k3s microk8s k0s kops eksctl vagrant multipass':
    'this lab is already a cluster; skip the step and use kubectl',
  'tmux screen byobu': 'open another terminal tab, or use Ctrl-Z and fg',
  'brew yum dnf apk snap zypper pacman rpm choco winget scoop': 'this node runs Debian; use apt-get',
  nerdctl: "use docker or podman, and crictl for the kubelet's containers",
  buildah: 'use podman build',
  'docker-compose': 'nodes have no Compose; use docker run, or kubectl apply',
  'stern kubetail': 'use kubectl logs -f -l SELECTOR --prefix',
  kubectx: 'use kubectl config use-context NAME',
  kubens: 'use kubectl config set-context --current --namespace NAME',
  kustomize: 'use kubectl kustomize DIRECTORY or kubectl apply -k DIRECTORY',
  'gcloud aws az doctl': 'this lab does not use a cloud account; skip the step and use kubectl',
  'istioctl linkerd kubeseal flux argocd velero skaffold tilt krew terraform cilium calicoctl trivy kube-bench':
    onComputer,
  'tcpdump tshark wireshark': 'use packet-trace to follow a packet, or conntrack -L',
  'emacs code gedit nvim pico': 'use vim or nano',
  'htop btop': 'use top, or kubectl top',
  python: 'use python3',
  'pip pip3': 'nodes have only the standard library; run a python image with kubectl run',
  'go java node npm make gcc': 'nodes have no build tools; use a "This computer" tab',
  'socat ncat nmap': 'use nc',
  'http httpie': 'use curl',
  'cfssl cfssljson': 'use openssl',
  'ssh-copy-id ssh-agent ssh-add': 'ssh between nodes needs no key',
  hostnamectl: 'use hostname, uname -a and /etc/os-release',
  lsb_release: 'read /etc/os-release',
  'ufw firewall-cmd': 'nodes have no firewall; skip the step',
  'setenforce getenforce': 'this node runs Debian with AppArmor; skip the step',
  'open xdg-open': 'use kubectl port-forward and your own browser, or curl',
}

export function adviceFor(tool: string): string | undefined {
  return Object.entries(advice).find(([names]) => names.split(' ').includes(tool))?.[1]
}

/** Runs in place of a missing command. It has no file, so `command -v` still reports it as missing. */
export function missingTool(tool: string): Program | undefined {
  const instead = adviceFor(tool)
  if (instead === undefined) return undefined
  return async (context) => {
    await context.stderr.write(`${tool}: command not found; ${instead}\n`)
    return 127
  }
}
