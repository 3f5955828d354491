/** What the node's other commands would change. A command or a form that is not listed is unknown. */
import type { LineEffect } from '../../../../../preload/contract/anatomy.ts'
import { code } from '../../../../text/marked-text.ts'
import { byName, changes, filled, listed, reads, unknown, unknownEffectOf } from './effects.ts'
import type { LineWord } from './words.ts'

/** It applies if the pattern matches the command's words after its name. `{}` stands for the operands. */
type Rule = readonly [pattern: RegExp, effect: string | LineEffect]

const always = /^/
const ofServer = unknown('Sends a request. Orrery cannot tell what the server does with it')

/** No argument makes these change anything. */
const readers = new Set(
  `: [ base64 basename cat clear cmp colordiff column comm cut df diff dig dirname dirs du echo egrep envsubst expr false
  fgrep fold free getent grep groups head help hexdump host id jobs join jq less ls lscpu lsmod lsns lsof man md5sum more
  netstat nl nproc nslookup od packet-trace paste pgrep pidof ping printenv ps pstree pwd readlink realpath rev seq
  sha1sum sha256sum sha512sum sleep stat strings tac tail test top tr traceroute true type uname uptime wait wc which
  whoami yes`.split(/\s+/),
)

const rules = byName<readonly Rule[]>({
  awk: [[/^(?!.*(?:[>|]|system|(?:^| )-[fi]))/s, reads]],
  sed: [
    [/(?:^| )(?:-[a-zA-Z]*i|--in-place)/, 'Changes the files that it reads'],
    [/^(?:-[nEr] )*(?:s\/[^/;\n]*\/[^/;\n]*\/g?|(?:[\d,$]+|\/[^/\n]*\/)[pd])(?: [^-\s]\S*)*$/, reads],
  ],
  yq: [
    [/(?:^| )(?:-[a-zA-Z]*i\b|--inplace)/, 'Changes the file that it reads'],
    [/^(?!.*(?:^| )(?:-[a-zA-Z]*[is]|--split))/s, reads],
  ],
  sort: [[/^(?!.*(?:^| )(?:-[a-zA-Z]*o|--o))/s, reads]],
  uniq: [[/^(?:-\S+ )*\S*$/, reads]],
  find: [[/^(?!.*-(?:delete|exec|ok|fprint|fls))/s, reads]],
  printf: [[/^(?!-v)/, reads]],
  ss: [[/^(?!.*(?:K|--kill))/s, reads]],
  'date, hostname, history, mount, tree, iptables-save': [[/^(?:\+.*)?$/s, reads]],
  journalctl: [[/^(?!.*--(?:vacuum|rotate|flush|sync|relinquish|setup|update))/s, reads]],
  ip: [[/^(?:-\S+ )*(?:a|addr|address|r|route|l|link|n|neigh)(?: (?:show|list|get)\b.*)?$/s, reads]],
  iptables: [[/^(?:-t \w+ )?(?:-[nv] )*-[nv]*[LS][nv]*(?: (?:-[nv]+|-t|--line-numbers|\w[\w-]*))*$/, reads]],
  'curl, wget, nc, telnet': [[always, ofServer]],
  systemctl: [
    [/^(?:status|show|cat|is-[a-z]+|list-[a-z-]+)(?: |$)|^$/, reads],
    [/^(?:start|stop|restart|reload|kill) /, 'Starts or stops services on this node'],
    [/^(?:enable|disable|mask|unmask) /, 'Changes which services start on this node'],
    [/^daemon-reload$/, 'Makes systemd read its unit files again'],
  ],
  kubeadm: [
    [/^(?:version|token list|certs check-expiration|config print|upgrade plan)(?: |$)|--help/, reads],
    [/^(?:init|join|reset|upgrade (?:apply|node)|certs renew)(?!.*--dry-run)/s, 'Changes Kubernetes on this node'],
    [/^token (?:create|delete)(?!.*--dry-run)/s, 'Changes the cluster’s bootstrap tokens'],
  ],
  'docker, podman': [
    [/^(?:ps|images|logs|inspect|version|info|history|(?:image|container) (?:ls|inspect))(?: |$)/, reads],
    [/^(?:build|pull|tag|rmi|load)(?: |$)/, 'Changes the images on this node'],
    [/^(?:run|start|stop|rm|kill)(?: |$)/, 'Starts, stops or removes containers on this node'],
  ],
  'apt, apt-get, apt-cache, apt-mark': [
    [/^(?:list|show|showhold|search|policy|madison)(?: |$)/, reads],
    [/^(?:-\S+ )*update/, 'Updates this node’s list of packages'],
    [/^(?:-\S+ )*(?:install|remove|purge|upgrade|hold|unhold)/, 'Changes this node’s packages'],
  ],
  'kubens, kubectx': [
    [/^(?:-[chV]|--current|--help|--version)?$/, reads],
    [always, 'Changes your kubeconfig, and nothing in the cluster'],
  ],
  kustomize: [[/^(?:build|version)(?!.* (?:-o|--output))/s, reads]],
  'rm, rmdir, unlink': [[always, 'Deletes {}']],
  mkdir: [[always, 'Creates {}']],
  'touch, tee': [[always, 'Writes {}']],
  'cp, mv, ln, install, scp': [[always, 'Creates or replaces files']],
  'chmod, chown': [[always, 'Changes who may use files']],
  'vi, vim, nano, code': [[always, 'Opens an editor, which writes what you save']],
  'kill, killall, pkill': [[/^(?!-l)/, 'Sends a signal to processes, which usually ends them']],
  'reboot, poweroff, shutdown': [[/^(?!-c)/, 'Stops this node']],
  swapoff: [[always, 'Turns swap off on this node']],
  'cd, pushd, popd': [[always, 'Changes this shell’s working directory']],
  'export, declare, alias': [
    [/^(?:-p)?$/, reads],
    [always, 'Changes this shell’s variables or aliases'],
  ],
  'unset, unalias, read': [[always, 'Changes this shell’s variables or aliases']],
  'exit, logout': [[always, 'Ends this shell']],
})

export function programEffect(name: string, words: readonly LineWord[], operands: readonly string[]): LineEffect {
  if (readers.has(name)) return reads
  const text = words.map(({ value }) => value).join(' ')
  const [, effect] = rules.get(name)?.find(([pattern]) => pattern.test(text)) ?? []
  // An unknown word could be the option that writes.
  if (effect === undefined || (effect === reads && words.some(({ isOpen }) => isOpen))) return unknownEffectOf(name)
  if (typeof effect !== 'string') return effect
  return changes(filled(effect, listed(operands.map(code)) || 'the files that you name'))
}
