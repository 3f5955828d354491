import type { Program } from '../../node/runtime/processes/program.ts'
import type { Host } from './host.ts'
import { conntrack } from './conntrack.ts'
import { crictl } from './crictl/crictl.ts'
import { df, free, uptime } from './machine-commands.ts'
import { iptables, iptablesSave } from './network-commands.ts'
import { column } from '../coreutils/text/column.ts'
import { uuidgen } from '../coreutils/system/uuidgen.ts'
import { yq } from '../languages/yq/yq.ts'
import { gpg } from './gpg.ts'
import { ip } from './ip.ts'
import { lsns } from './lsns.ts'
import { man } from './man.ts'
import { nodeNsenter } from './node-nsenter.ts'
import { lsof, netstat, ss } from './socket-commands.ts'
import { sshKeygen } from './ssh-keygen/ssh-keygen.ts'
import { packetTrace } from './packet-trace.ts'
import { ipvsadm, nft } from './proxy-commands.ts'
import { journalctl, service, systemctl } from './service-commands.ts'
import { lscpu, lsmod, modprobe, versionOf } from './kernel-commands.ts'
import { jq } from '../languages/jq/jq.ts'
import { ssh } from './login-commands.ts'
import { scp } from './scp.ts'
import { su, sudo } from './sudo.ts'
import { aptMark, dpkg, installedVersion } from './package-commands.ts'
import { powerCommand, shutdown } from './power-commands.ts'
import { apt } from './apt.ts'
import { apparmorParser, apparmorStatus } from './apparmor-commands.ts'
import { containerd } from './containerd-command.ts'
import { mkswap, swapoff, swapon } from './swap-commands.ts'

/** The commands of a machine that show or change what runs on it; the others are those that images have too. */
export function hostPrograms(host: Host): readonly (readonly [string, Program])[] {
  return [
    ['aa-status', apparmorStatus(host)],
    ['apparmor_parser', apparmorParser(host)],
    ['apt', apt],
    ['apt-mark', aptMark],
    ['cni', networkPlugin],
    ['containerd', containerd(host.state.identity.version)],
    ['column', column],
    ['crictl', crictl(host)],
    ['df', df(host)],
    ['dpkg', dpkg],
    ['free', free(host)],
    ['gpg', gpg],
    ['ip', ip(host)],
    ['iptables', iptables(host)],
    ['conntrack', conntrack(host)],
    ['iptables-save', iptablesSave(host)],
    ['ipvsadm', ipvsadm(host)],
    ['journalctl', journalctl(host)],
    ['jq', jq()],
    ['k9s', hostOnly('k9s')],
    ['kubelet', kubeletVersion],
    ['lscpu', lscpu(host)],
    ['lsmod', lsmod],
    ['lsns', lsns(host)],
    ['lsof', lsof(host)],
    ['man', man],
    ['mkswap', mkswap(host)],
    ['modprobe', modprobe],
    ['netstat', netstat(host)],
    ['nft', nft(host)],
    ['nsenter', nodeNsenter(host)],
    ['packet-trace', packetTrace(host)],
    ['poweroff', powerCommand(host, 'poweroff')],
    ['reboot', powerCommand(host, 'reboot')],
    ['runc', versionOf('runc version 1.3.4\nspec: 1.2.1\ngo: go1.25.3\nlibseccomp: 2.5.4')],
    ['scp', scp(host)],
    ['service', service],
    ['shutdown', shutdown(host)],
    ['ss', ss(host)],
    ['ssh', ssh(host)],
    ['ssh-keygen', sshKeygen],
    ['su', su],
    ['sudo', sudo],
    ['swapoff', swapoff(host)],
    ['swapon', swapon(host)],
    ['systemctl', systemctl(host)],
    ['uptime', uptime(host)],
    ['uuidgen', uuidgen],
    ['yq', yq],
  ]
}

function hostOnly(name: string): Program {
  return async (context) => {
    await context.stderr.write(`${name} does not run on a simulated node.\n`)
    await context.stderr.write(
      `Open a "This computer" tab: the ${name} installed on your computer uses this lab there.\n`,
    )
    return 127
  }
}

/** A plug-in of the package kubernetes-cni: the runtime calls it, and by hand it says what it is. */
const networkPlugin: Program = async (context) => {
  await context.stderr.write(
    `CNI ${context.argv[0]!.split('/').at(-1)} plugin v1.8.0\nCNI protocol versions supported: 0.1.0, 0.2.0, 0.3.0, 0.3.1, 0.4.0, 1.0.0, 1.1.0\n`,
  )
  return 0
}

/** The kubelet is started by systemd alone; by hand it says which one it is. */
const kubeletVersion: Program = async (context) => {
  if (context.argv[1] === '--version') {
    await context.stdout.write(`Kubernetes ${installedVersion(context.files, 'kubelet')}\n`)
    return 0
  }
  await context.stderr.write('kubelet: systemd runs the kubelet: systemctl start kubelet\n')
  return 1
}
