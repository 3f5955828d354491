import type { Program } from '../node/runtime/processes/program.ts'
import type { Host } from './host/host.ts'
import { conntrack } from './network/conntrack.ts'
import { crictl } from './crictl/crictl.ts'
import { df, free, uptime } from './system/machine-commands.ts'
import { iptables, iptablesSave } from './network/iptables.ts'
import { column } from '../programs/coreutils/text/column.ts'
import { uuidgen } from '../programs/coreutils/system/uuidgen.ts'
import { yq } from '../programs/languages/yq/yq.ts'
import { gpg } from './system/gpg.ts'
import { ip } from './network/ip.ts'
import { lsns } from './system/lsns.ts'
import { man } from './system/man.ts'
import { nodeNsenter } from './system/node-nsenter.ts'
import { lsof, netstat, ss } from './network/socket-commands.ts'
import { sshKeygen } from './ssh/ssh-keygen.ts'
import { packetTrace } from './network/packet-trace.ts'
import { ipvsadm, nft } from './network/proxy-commands.ts'
import { journalctl, service, systemctl, systemdNotify } from './system/service-commands.ts'
import { lscpu, lsmod, modprobe } from './system/kernel-commands.ts'
import { jq } from '../programs/languages/jq/jq.ts'
import { ssh } from './ssh/ssh.ts'
import { sshCopyId } from './ssh/ssh-copy-id.ts'
import { hostnamectl } from './system/hostnamectl.ts'
import { scp } from './ssh/scp.ts'
import { su, sudo } from './system/sudo.ts'
import { aptMark, dpkg } from './packages/package-commands.ts'
import { powerCommand, shutdown } from './system/power-commands.ts'
import { apt } from './packages/apt.ts'
import { apparmorParser, apparmorStatus } from './system/apparmor-commands.ts'
import { runc } from './containerd/runc.ts'
import { mkswap, swapoff, swapon } from './system/swap-commands.ts'
import { arp, ifconfig, route } from './network/net-tools.ts'

/** The commands that only nodes have. All other commands are shared with container images. */
export function hostPrograms(host: Host): readonly (readonly [string, Program])[] {
  return [
    ['aa-status', apparmorStatus(host)],
    ['apparmor_parser', apparmorParser(host)],
    ['apt', apt(host)],
    ['apt-mark', aptMark],
    ['arp', arp],
    ['cni', networkPlugin],
    ['column', column],
    ['crictl', crictl(host)],
    ['df', df(host)],
    ['dpkg', dpkg],
    ['free', free(host)],
    ['gpg', gpg],
    ['hostnamectl', hostnamectl(host)],
    ['ifconfig', ifconfig(host)],
    ['ip', ip(host)],
    ['iptables', iptables(host)],
    ['conntrack', conntrack(host)],
    ['iptables-save', iptablesSave(host)],
    ['ipvsadm', ipvsadm(host)],
    ['journalctl', journalctl(host)],
    ['jq', jq()],
    ['k9s', hostOnly('k9s')],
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
    ['route', route(host)],
    ['runc', runc],
    ['scp', scp(host)],
    ['service', service],
    ['shutdown', shutdown(host)],
    ['ss', ss(host)],
    ['ssh', ssh(host)],
    ['ssh-copy-id', sshCopyId(host)],
    ['ssh-keygen', sshKeygen],
    ['su', su],
    ['sudo', sudo],
    ['swapoff', swapoff(host)],
    ['swapon', swapon(host)],
    ['systemctl', systemctl(host)],
    ['systemd-notify', systemdNotify],
    ['uptime', uptime(host)],
    ['uuidgen', uuidgen],
    ['yq', yq],
  ]
}

function hostOnly(name: string): Program {
  return (context) => {
    const instead = `open a "This computer" tab, where the ${name} installed on your computer uses this lab`
    context.notSimulated(`the command ${name}`, instead, { manual: 'differences.md#node-tools' })
    return 127
  }
}

/** A plugin from the kubernetes-cni package. Run by hand, it prints its version. */
const networkPlugin: Program = async (context) => {
  await context.stderr.write(
    `CNI ${context.argv[0]!.split('/').at(-1)} plugin v1.8.0\nCNI protocol versions supported: 0.1.0, 0.2.0, 0.3.0, 0.3.1, 0.4.0, 1.0.0, 1.1.0\n`,
  )
  return 0
}
