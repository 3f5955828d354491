import type { Program } from '../../node/runtime/processes/program.ts'

export type HelpRow = readonly [names: string, text: string]

/** The programs that a beginner needs first. `man -k` has the rest. */
const groups: Readonly<Record<string, readonly HelpRow[]>> = {
  Cluster: [
    ['kubectl k', 'read and change objects'],
    ['kubens kubectx', 'switch the namespace or context'],
    ['helm kustomize', 'install charts, build manifests'],
    ['kubeadm etcdctl', 'manage the control plane'],
  ],
  Node: [
    ['ssh scp', 'reach another node'],
    ['systemctl journalctl', 'control services, read their logs'],
    ['crictl docker podman', 'inspect containers, build images'],
  ],
  Files: [
    ['code vim nano less', 'edit or read a file'],
    ['grep jq yq', 'filter text, JSON and YAML'],
  ],
  Network: [
    ['curl nc ping dig', 'call a server, look up a name'],
    ['ip iptables packet-trace', 'see where a packet goes'],
  ],
  More: [
    ['man NAME, help BUILTIN', 'explain one command'],
    ['man -k .', 'list all programs'],
  ],
}

/** What a node's `help` prints: the programs that are installed, and `keys` if the window shows the terminal. */
export function nodeHelp(keys: readonly HelpRow[]): Program {
  return async (context) => {
    const installed = ([names, text]: HelpRow): HelpRow[] => {
      const found = names.startsWith('man ') ? [names] : names.split(' ').filter((name) => context.which(name))
      return found.length > 0 ? [[found.join(', '), text]] : []
    }
    const sections = Object.entries(groups).map(([title, rows]) => [title, rows.flatMap(installed)] as const)
    if (context.terminal?.takesMarks) sections.push(['Keys', [...keys]])
    const lines = sections.flatMap(([title, rows]) =>
      rows.map(([names, text], row) => `${(row === 0 ? title : '').padEnd(9)}${names.padEnd(28)}${text}\n`),
    )
    await context.stdout.write(lines.join(''))
    return 0
  }
}
